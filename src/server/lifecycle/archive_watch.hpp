// Reads the generation of the cluster's archive at the start and then once a minute, so that a node
// notices when the cluster has been restored and continued without it.
#pragma once

#include <common/base/inbox.hpp>
#include <server/lifecycle/archive_queries.hpp>

#include <atomic>

namespace otento::lifecycle {

/// Polls the block archive, on its own thread, to learn whether the cluster was recovered or
/// restored. A request to the archive can block for a long time, so the destructor does not wait
/// for the thread. It only ensures that the callback is not called again.
class ArchiveWatch {
  public:
    using Callback = std::function<void(const ArchivedGeneration&)>;

    /// Starts polling the block archive for the cluster's latest generation.
    /// @param on_read  Receives the result of each successful read, on the polling thread.
    ArchiveWatch(ReadArchivedGeneration read, Callback on_read);
    ArchiveWatch(const ArchiveWatch&) = delete;
    ArchiveWatch& operator=(const ArchiveWatch&) = delete;
    ~ArchiveWatch();

    /// Returns true once the first read of the archive has succeeded or failed. Any thread may call
    /// it.
    [[nodiscard]] bool has_checked() const noexcept { return shared_->checked; }

  private:
    struct Shared {
        Guarded<Callback> on_read;
        std::atomic<bool> checked = false;
        /// A queue that carries no messages. Closing it stops the thread that polls the archive.
        Inbox<bool> stop{1};
    };
    const std::shared_ptr<Shared> shared_ = std::make_shared<Shared>();
};

}  // namespace otento::lifecycle
