// Fetches the history of a chain that started from a state without it, while the node serves
// (docs/internals/adr/0022-snapshots-and-history.md). The history comes from a second database,
// which is either rebuilt from an archive or downloaded from a member.
#pragma once

#include <cluster/sync/dialer.hpp>
#include <common/base/inbox.hpp>
#include <ledger/chain/chain.hpp>

#include <atomic>
#include <chrono>
#include <functional>
#include <thread>

namespace otento::sync {

/// An archive from whose blocks a chain database can be rebuilt.
struct HistoryArchive {
    std::string location;  ///< For messages.
    /// Executes the archive's blocks up to `last` in the data directory `directory`, continuing an
    /// earlier attempt. It calls `tick` about once a second with a progress message, which may be
    /// empty, and stops if that returns false.
    std::function<Result<void, std::string>(const std::string& directory, uint64_t last,
                                            const std::function<bool(const std::string&)>& tick)>
        rebuild;
};

struct HistoryFetchOptions {
    std::string directory;  ///< The working directory. It is deleted when the history is complete.
    /// Where a rebuilt database is moved afterwards, so that a BlockFetcher can read its blocks.
    std::string rebuilt_chain;
    chain::ChainOptions chain;             ///< For opening the second database, without its path.
    std::vector<HistoryArchive> archives;  ///< They are tried in this order, before the members.
    std::function<Dialer::Members()> members;
    /// Runs a function on the thread that owns the chain, or drops it.
    std::function<void(std::function<void()>)> on_chain_thread;
    /// Receives why no source supplied the history, or an empty string once one has. May be null.
    std::function<void(std::string)> on_stalled{};
};

/// Completes a chain's history. It owns a thread, which ends when that is done.
class HistoryFetcher {
  public:
    /// Starts the thread. `chain` must outlive the fetcher and the functions that it has posted.
    HistoryFetcher(chain::Chain& chain, HistoryFetchOptions options);
    HistoryFetcher(const HistoryFetcher&) = delete;
    HistoryFetcher& operator=(const HistoryFetcher&) = delete;
    /// Stops the thread. The next fetcher for the same directory continues the work.
    ~HistoryFetcher();

    /// Returns true while an archive is expected to supply the old blocks, too. Any thread may call
    /// it.
    [[nodiscard]] bool is_reading_archive() const noexcept { return reading_archive_; }

  private:
    void run();
    [[nodiscard]] bool fetch_from_archives();
    [[nodiscard]] Result<void, std::string> rebuild(const HistoryArchive& archive,
                                                    const std::string& directory);
    [[nodiscard]] bool fetch_from_members();
    [[nodiscard]] Result<void, std::string> fetch_from(p2p::Conversation& member);
    [[nodiscard]] Result<std::unique_ptr<chain::Chain>, std::string> open_source(
        const std::string& path) const;
    [[nodiscard]] Result<void, std::string> copy_from(const chain::Chain& source);
    void finish();
    /// Logs a progress message, unless one was logged recently. Returns false if the fetcher stops.
    bool report(const std::string& text);
    void warn(const std::string& source, const std::string& problem);

    chain::Chain& chain_;
    HistoryFetchOptions options_;
    const uint64_t last_;        ///< The block up to which the history is missing; 0 if none is.
    uint64_t oldest_state_ = 0;  ///< The result of the copy.
    std::chrono::steady_clock::time_point next_report_{};
    std::string first_problem_;  ///< Of the current round of attempts.
    std::atomic<bool> reading_archive_;
    std::atomic<bool> stopping_ = false;
    // The thread sleeps by waiting here; closing the inbox wakes it.
    Inbox<bool> wake_{1};
    std::thread thread_;
};

}  // namespace otento::sync
