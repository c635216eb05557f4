// Reads the data directory of the member that a recovery starts from, and queries the other
// members.
#pragma once

#include <cluster/ordering/new_epoch.hpp>
#include <cluster/sync/dialer.hpp>
#include <common/disk/disk.hpp>
#include <ledger/chain/chain.hpp>
#include <ledger/config/options.hpp>
#include <tools/recover/archive_check.hpp>
#include <tools/recover/member_check.hpp>

#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace otento::recover {

/// The stopped member on whose data directory `otento recover` runs.
struct Survivor {
    /// The surviving node's open chain database. It keeps the data directory locked.
    std::unique_ptr<chain::Chain> chain;
    /// The chain that the surviving node would have after applying its entire Raft log.
    SurvivorChain blocks;
    sync::Dialer dialer;  ///< Connects to other members with this node's key.
    ordering::LogFacts log;
    std::string log_directory;
    uint64_t chain_id = 0;
};

/// Opens the chain and reads the Raft log of a stopped member. Fails if the data directory is in
/// use, has no Raft log, or has another node key than the log.
[[nodiscard]] ToolResult<Survivor> open_survivor(const config::NodeOptions& options,
                                                 disk::Disk& disk);

/// Returns the status of every member in the surviving node's newest Raft configuration. Contacts
/// the other members one after another, and blocks until each has responded or timed out.
[[nodiscard]] std::vector<MemberStatus> query_members(const Survivor& survivor);

/// Returns the hash of the block in a Raft log entry, or nothing if the node would not apply that
/// block on top of `parent`. Nodes skip a block that has another parent, or that was sealed in a
/// different Raft term from the entry's.
[[nodiscard]] std::optional<Hash> next_block_hash(const raft::Entry& entry, const Hash& parent);

/// Fails if the node has recorded that a later generation replaced its cluster. It would serve
/// nothing after a recovery.
[[nodiscard]] ToolResult<void> check_not_superseded(const Survivor& survivor);

}  // namespace otento::recover
