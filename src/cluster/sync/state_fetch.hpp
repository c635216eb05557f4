// Downloads a member's state into a directory. The download resumes an interrupted attempt and
// checks each chunk. The complete state is verified before it is used.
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
    std::string directory;  ///< The download directory. It may hold files of an earlier attempt.
    std::function<void(std::string)> report;  ///< Receives progress messages for the operator.
    /// Called before each chunk of the state is requested, so that the caller can remind the
    /// members to retain their Raft logs during the download.
    std::function<void()> alive;
    const std::atomic<bool>* stopping = nullptr;
    OpenState request{};
    /// The start of each progress message.
    std::string activity = "joining: fetching the state";
};

/// Downloads the state from the member `from`. Blocks until all files are durably stored or an
/// error occurs.
[[nodiscard]] Result<void, std::string> fetch_state(p2p::Conversation& from,
                                                    const FetchOptions& options);

/// Returns true if `directory` holds a partial or complete download. It can only be resumed from
/// the same member.
[[nodiscard]] bool has_download(const std::string& directory);

/// The log index and head block of a fetched state that has been verified.
struct VerifiedState {
    uint64_t applied_index = 0;
    uint64_t number = 0;
    Hash block_hash;
};

/// Opens the fetched files as a chain with this node's genesis block. A head block under Otento's
/// rules must have a valid seal, and a member must have signed it unless the block was restored or
/// imported.
[[nodiscard]] Result<std::unique_ptr<chain::Chain>, std::string> open_fetched(
    const chain::ChainOptions& options, const consensus::MemberKeys& members);
/// Verifies the state, the body and the receipts against the head block's header. Another thread
/// may add older blocks at the same time.
[[nodiscard]] Result<VerifiedState, std::string> verify_state(chain::Chain& chain);

/// Marks the download in `directory` as complete and verified, so that adopt_state() installs it at
/// the next start.
[[nodiscard]] Result<void, std::string> finish_state(const std::string& directory);
/// Replaces the database `chain` with the download in `directory`, if finish_state() has marked it.
/// The old database moves to `former` as a source of old blocks, or into quarantine if it is
/// damaged. The function can be interrupted at any point and called again.
[[nodiscard]] Result<void, std::string> adopt_state(const std::string& directory,
                                                    const std::string& chain,
                                                    const std::string& former);

}  // namespace otento::sync
