// Fetches blocks that this node does not have. A node that starts from a fetched state downloads
// the newest blocks before it joins and the older ones while it serves. Blocks that are damaged on
// disk are downloaded again.
#pragma once

#include <cluster/sync/dialer.hpp>
#include <common/base/inbox.hpp>
#include <ledger/chain/backfill.hpp>

#include <atomic>
#include <functional>
#include <set>
#include <thread>

namespace otento::sync {

/// A function that returns a batch of blocks from `number` downwards, newest first. An empty result
/// means that the source does not have block `number`.
using BlockSource =
    std::function<Result<std::vector<chain::StoredBlock>, std::string>(uint64_t number)>;
/// Returns a BlockSource that requests blocks from `member`, which must outlive it.
[[nodiscard]] BlockSource member_block_source(p2p::Conversation& member);

/// The reason why fetching blocks or verifying a fetched state failed.
struct BlockFetchError {
    std::string text;
    /// True if the received data failed verification. The caller should try another source.
    bool invalid = false;
    bool absent = false;  ///< True if the source does not have the next block.
};

/// Fetches the missing blocks from `source`, newest first, until none is missing or
/// `should_continue` returns false.
/// @param should_continue  Called before each batch with the blocks and bytes received so far.
[[nodiscard]] Result<void, BlockFetchError> fetch_blocks(
    chain::Backfill& missing, const BlockSource& source,
    const std::function<bool(uint64_t blocks, uint64_t bytes)>& should_continue);

/// A chain database that a fetched state has replaced. Missing blocks are copied from it before
/// they are requested over the network.
struct FormerChain {
    std::string path;
    /// True if the replaced chain database is damaged; its directory is then kept for inspection.
    /// Otherwise the directory is deleted once the current chain has all blocks.
    bool damaged = false;
};

/// Downloads missing blocks and repairs unreadable ones while the node serves. It owns a thread,
/// which sleeps when there is nothing to do.
class BlockFetcher {
  public:
    /// Starts the thread.
    /// @param former   Replaced databases to read from first. Their directories need not exist.
    /// @param members  Connects to the members to fetch from, in order of preference.
    /// @param paused   Returns true while missing blocks should not be fetched, because a database
    ///     in `former` is about to appear. May be null.
    BlockFetcher(chain::Backfill missing, std::vector<FormerChain> former,
                 std::function<Dialer::Members()> members, std::function<bool()> paused = {});
    BlockFetcher(const BlockFetcher&) = delete;
    BlockFetcher& operator=(const BlockFetcher&) = delete;
    /// Stops the thread. Blocks until a request in progress has finished.
    ~BlockFetcher();

    /// Schedules the repair of a block that could not be read. Any thread may call it, also
    /// repeatedly for the same block.
    void repair(uint64_t number);

  private:
    struct OpenChain {
        FormerChain database;
        /// Gives read access to the replaced chain database. Null if that database could not be
        /// opened or returned invalid blocks.
        std::shared_ptr<chain::ViewSource> source;
        bool tried = false;  ///< True once the fetcher has tried to open the database.
    };

    void run();
    void open_former();
    void close_former();
    /// Returns a source that reads from the replaced databases first and then from `member`, which
    /// may be null.
    [[nodiscard]] BlockSource source_with(p2p::Conversation* member);
    void fetch_missing();
    void fetch_from(p2p::Conversation* member);
    /// Tries to repair the blocks in `damaged_`. Returns false if any repair failed.
    [[nodiscard]] bool repair_damaged();
    [[nodiscard]] Result<void, std::string> repair_from(p2p::Conversation* member, uint64_t number);
    void wait_for_work(bool repair_failed);
    void report(uint64_t missing);

    chain::Backfill missing_;
    std::vector<OpenChain> former_;
    /// The replaced database that supplied the latest batch; null if a member supplied it.
    OpenChain* last_source_ = nullptr;
    const std::function<Dialer::Members()> members_;
    const std::function<bool()> paused_;
    std::string last_error_;
    uint64_t reported_ = 0;
    std::set<uint64_t> damaged_;             ///< Numbers of the blocks to repair.
    std::atomic<std::thread::id> worker_{};  ///< ID of the fetcher's thread, once it runs.
    std::atomic<bool> stopping_ = false;
    // Numbers of damaged blocks. The thread sleeps by waiting here; closing the inbox stops it.
    Inbox<uint64_t> requests_{1000};
    std::thread thread_;
};

}  // namespace otento::sync
