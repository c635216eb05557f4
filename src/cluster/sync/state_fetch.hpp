// Fetches a member's state into a folder: goes on where an earlier attempt stopped, checks every
// piece, proves the whole before anybody uses it.
#pragma once

#include <cluster/consensus/member.hpp>
#include <cluster/p2p/conversation.hpp>
#include <cluster/sync/requests.hpp>
#include <ledger/chain/chain.hpp>

#include <atomic>
#include <functional>
#include <memory>

namespace otento::sync {

struct FetchOptions {
    std::string directory;  ///< Where the files go; what is in it may be of an earlier attempt.
    std::function<void(std::string)> report;  ///< Progress, for people.
    std::function<void()> alive;              ///< Called before every piece.
    const std::atomic<bool>* stopping = nullptr;
};

/// Blocks until all files are here and durable, or why not.
[[nodiscard]] Result<void, std::string> fetch_state(p2p::Conversation& from,
                                                    const FetchOptions& options);

/// True if part of a member's state is in the folder, or all of it: the same member gives the rest.
[[nodiscard]] bool has_begun(const std::string& directory);

/// What a fetched state turned out to be.
struct ProvenState {
    uint64_t applied_index = 0;
    uint64_t number = 0;
    Hash block_hash;
};

/// Opens the files as a chain with our genesis block. A head block under Otento's rules must have a
/// valid seal, and a member must have signed it unless the block was restored or imported.
[[nodiscard]] Result<std::unique_ptr<chain::Chain>, std::string> open_fetched(
    const chain::ChainOptions& options, const consensus::MemberKeys& members);
/// Checks the state, the body and the receipts against the head block's header. Older blocks may be
/// added meanwhile.
[[nodiscard]] Result<ProvenState, std::string> prove_state(chain::Chain& chain);

/// Marks the folder as whole and proven; adopt_state() takes it at the next start.
[[nodiscard]] Result<void, std::string> finish_state(const std::string& directory);
/// Puts `directory` in the place of `chain` if it is finished, and `chain` at `former`: its blocks
/// are still of use. Can be interrupted at any point.
[[nodiscard]] Result<void, std::string> adopt_state(const std::string& directory,
                                                    const std::string& chain,
                                                    const std::string& former);

}  // namespace otento::sync
