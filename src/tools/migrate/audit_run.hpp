// Runs a complete audit: checks that blocks form one chain, and determines who minted each block.
#pragma once

#include <ledger/chain/chain.hpp>
#include <tools/migrate/audit.hpp>

#include <functional>
#include <map>
#include <optional>
#include <string>
#include <vector>

namespace otento::migrate {

using BlockCallback = std::function<void(const types::Block&)>;

/// A function that passes each block to be audited to a callback. Every call must yield the same
/// blocks.
using BlockWalk = std::function<Result<void, std::string>(const BlockCallback&)>;

/// Passes every block of the chain files to `visit`. Fails at the first unreadable block.
[[nodiscard]] Result<void, std::string> walk_files(const std::vector<std::string>& files,
                                                   const BlockCallback& visit);

/// Passes every block of a chain to `visit`, from the genesis block to the head.
[[nodiscard]] Result<void, std::string> walk_chain(const chain::ChainView& view,
                                                   const BlockCallback& visit);

/// The findings of an audit.
struct AuditReport {
    /// A block whose number, parent hash or body is wrong.
    struct ChainError {
        uint64_t number = 0;
        std::string text;
    };

    /// Lowest audited block number; empty if there were no blocks.
    std::optional<uint64_t> first;
    uint64_t last = 0;  ///< Highest audited block number.
    std::vector<ChainError> chain_errors;
    /// Results of checking the blocks' seals (minter signatures), totalled by the minter's Raft ID.
    /// ID 0 collects the blocks without a readable ID.
    std::map<uint64_t, MinterTotals> minters;
    /// Why the audit could not read all of its input; empty if it could.
    std::optional<std::string> read_error;

    /// Returns the sum of the seal verdicts of all minters.
    [[nodiscard]] MinterTotals totals() const;
    /// Returns why the audit has failed, or nothing if it has passed.
    [[nodiscard]] std::optional<std::string> failure() const;
};

/// Audits the blocks of `walk`, which is called twice. Calls `on_verdict` with the seal verdict of
/// each block, except for the genesis block and for repeated blocks.
[[nodiscard]] AuditReport audit_blocks(const BlockWalk& walk, const types::ChainConfig& config,
                                       const MemberList& members,
                                       const std::function<void(const BlockAudit&)>& on_verdict);

}  // namespace otento::migrate
