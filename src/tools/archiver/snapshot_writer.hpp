// Writes state snapshots into an archive. It reads the state from a node over JSON-RPC and checks
// it against the archived block, so it executes no block and does not trust the node.
#pragma once

#include <common/base/inbox.hpp>
#include <tools/archiver/archiver.hpp>
#include <tools/archiver/snapshot.hpp>

#include <atomic>
#include <memory>
#include <thread>

namespace otento::archiver {

/// The number of snapshots that an archive keeps.
inline constexpr size_t SNAPSHOTS_KEPT = 3;
/// The least number of bytes of blocks between two snapshots, unless the operator chooses another.
inline constexpr uint64_t SNAPSHOT_INTERVAL_BYTES = uint64_t{16} << 20;

/// Returns the page of the snapshot of block `number` at `cursor`, or the anchor without a cursor.
using SnapshotSource = std::function<Result<follow::SnapshotPage, std::string>(
    uint64_t number, const std::optional<Bytes>& cursor)>;

/// Writes a snapshot of the archive's newest block if one is due, and deletes the old ones. Returns
/// how many bytes of blocks must be archived before the next one is due.
/// @param sources   They are tried in order.
/// @param interval  Bytes of blocks between two snapshots. The default is SNAPSHOT_INTERVAL_BYTES,
///     or the size of the last snapshot if that is larger.
[[nodiscard]] ToolResult<uint64_t> write_snapshot_if_due(archive::ObjectStore& store,
                                                         std::span<const SnapshotSource> sources,
                                                         std::optional<uint64_t> interval);

/// Writes snapshots on its own thread and connections, so that new blocks do not wait for them. A
/// failure is logged, and does not stop the archiver.
class SnapshotWriter {
  public:
    /// Starts the thread. See write_snapshot_if_due() for `interval`.
    SnapshotWriter(std::unique_ptr<archive::ObjectStore> store,
                   std::vector<std::unique_ptr<follow::Source>> nodes,
                   std::optional<uint64_t> interval);
    SnapshotWriter(const SnapshotWriter&) = delete;
    SnapshotWriter& operator=(const SnapshotWriter&) = delete;
    /// Abandons the snapshot in progress.
    ~SnapshotWriter();

    /// Receives the archiver's status after each step. Only an archiver that is writing and has
    /// caught up makes snapshots.
    void update(const Status& status);
    /// Ends the thread, and then writes a snapshot if one is due.
    void finish();

  private:
    void run();
    /// Writes a snapshot if one is due. Returns false after a failure.
    bool check();

    const std::unique_ptr<archive::ObjectStore> store_;
    const std::vector<std::unique_ptr<follow::Source>> nodes_;
    const std::optional<uint64_t> interval_;
    std::atomic<bool> following_ = false;
    std::atomic<uint64_t> bytes_written_ = 0;  ///< See Status.
    /// No snapshot can be due before the archiver has written this many bytes, so the archive need
    /// not be listed until then.
    uint64_t next_check_bytes_ = 0;
    std::string last_error_;
    std::atomic<bool> stopping_ = false;
    // The thread sleeps by waiting here; closing the inbox ends it.
    Inbox<bool> wake_{1};
    std::thread thread_;
};

}  // namespace otento::archiver
