// Blocks on their way to a node: those that it lacks since it began with a fetched state, the
// newest before it takes part, the others while it does; and those that its disk has lost.
#pragma once

#include <cluster/sync/dialer.hpp>
#include <common/base/inbox.hpp>
#include <ledger/chain/backfill.hpp>

#include <atomic>
#include <functional>
#include <set>
#include <thread>

namespace otento::sync {

/// Gives blocks from a number down, newest first; none: it has no such block.
using BlockSource =
    std::function<Result<std::vector<chain::StoredBlock>, std::string>(uint64_t number)>;
[[nodiscard]] BlockSource blocks_of(p2p::Conversation& member);

struct BlockFetchProblem {
    std::string text;
    bool untrue = false;  ///< What came was not what it had to be: ask somebody else.
};

/// Fetches what is missing from the newest down, as long as `go_on` says so.
/// @param go_on  Told how many blocks and bytes have come.
[[nodiscard]] Result<void, BlockFetchProblem> fetch_blocks(
    chain::Backfill& missing, const BlockSource& source,
    const std::function<bool(uint64_t blocks, uint64_t bytes)>& go_on);

/// The folder of a chain whose place another one has taken; its blocks need no network.
struct FormerChain {
    std::string path;
    bool damaged =
        false;  ///< Then it stays, for people to look at; else it goes once it is used up.
};

/// Completes the chain of a node in service, and repairs its blocks that cannot be read any more.
/// Owns a thread, which sleeps when there is nothing to do.
class BlockFetcher {
  public:
    /// @param former   May be absent.
    /// @param members  Whom to ask, best first.
    BlockFetcher(chain::Backfill missing, std::vector<FormerChain> former,
                 std::function<Dialer::Members()> members);
    BlockFetcher(const BlockFetcher&) = delete;
    BlockFetcher& operator=(const BlockFetcher&) = delete;
    /// Waits for the answer to a question that is out.
    ~BlockFetcher();

    /// A block that somebody could not read; from any thread, as often as that happens.
    void repair(uint64_t number);

  private:
    struct OpenChain {
        FormerChain place;
        std::shared_ptr<chain::ViewSource> source;  ///< Null: it gives nothing.
    };

    void run();
    void open_former();
    void close_former();
    /// What the former chains have, then `member`, which may be null.
    [[nodiscard]] BlockSource source_with(p2p::Conversation* member);
    void fetch_missing();
    void fetch_from(p2p::Conversation* member);
    /// False if some are as bad as before.
    [[nodiscard]] bool repair_damaged();
    [[nodiscard]] Result<void, std::string> repair_from(p2p::Conversation* member, uint64_t number);
    void rest(bool in_vain);
    void report(uint64_t missing);

    chain::Backfill missing_;
    std::vector<OpenChain> former_;
    OpenChain* asked_last_ = nullptr;  ///< Where the last blocks came from; null: from a member.
    const std::function<Dialer::Members()> members_;
    std::string last_problem_;
    uint64_t reported_ = 0;
    std::set<uint64_t> damaged_;             ///< Blocks to repair.
    std::atomic<std::thread::id> worker_{};  ///< Our own thread, once it runs.
    std::atomic<bool> stopping_ = false;
    Inbox<uint64_t> requests_{1000};  // Damaged blocks. Closed to stop; its waits are the pauses.
    std::thread thread_;
};

}  // namespace otento::sync
