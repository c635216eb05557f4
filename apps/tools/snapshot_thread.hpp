// The thread of `otento archive` that writes state snapshots.
#pragma once

#include <common/base/inbox.hpp>
#include <tools/archiver/archiver.hpp>

#include <atomic>
#include <memory>
#include <thread>

namespace otento::apps {

/// Writes snapshots on its own thread and connections, so that new blocks do not wait for them. A
/// failure is logged, and does not stop the archiver.
class SnapshotThread {
  public:
    /// Starts the thread. See write_snapshot_if_due() for `interval`.
    SnapshotThread(std::unique_ptr<archive::ObjectStore> store,
                   std::vector<std::unique_ptr<follow::Source>> nodes,
                   std::optional<uint64_t> interval);
    SnapshotThread(const SnapshotThread&) = delete;
    SnapshotThread& operator=(const SnapshotThread&) = delete;
    /// Abandons the snapshot in progress.
    ~SnapshotThread();

    /// Receives the archiver's status after each step. Only an archiver that is writing and has
    /// caught up makes snapshots.
    void update(const archiver::Status& status);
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
    std::atomic<uint64_t> bytes_written_ = 0;  ///< See archiver::Status.
    /// No snapshot can be due before the archiver has written this many bytes, so the archive need
    /// not be listed until then.
    uint64_t next_check_bytes_ = 0;
    std::string last_error_;
    std::atomic<bool> stopping_ = false;
    // The thread sleeps by waiting here; closing the inbox ends it.
    Inbox<bool> wake_{1};
    std::thread thread_;
};

}  // namespace otento::apps
