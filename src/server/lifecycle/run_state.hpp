// The requests that a node's components make to the program's main loop.
#pragma once

#include <common/base/inbox.hpp>
#include <server/datadir/start_error.hpp>

#include <atomic>
#include <functional>
#include <memory>
#include <string>

namespace otento::lifecycle {

/// Records that the node must restart or exit, and wakes the main loop. Thread-safe.
class RunState {
  public:
    /// Creates the state of a node that has requested neither a restart nor an exit.
    /// @param wake  Wakes the main loop. It may be called from any thread.
    explicit RunState(std::function<void()> wake) : wake_(std::move(wake)) {}

    /// Asks the main loop to stop the node and start it again.
    void request_restart();
    /// Writes the file that makes the next start fetch the state from another member, and requests
    /// a restart. If the file cannot be written, the program exits instead.
    void restart_to_fetch_state(const std::string& marker_path);
    /// Asks the main loop to stop the node and exit with this error.
    void fail(datadir::StartError error);
    /// Reports a failed disk. The node keeps serving what it can until the main loop restarts it,
    /// which reopens all files. Only the first reason is kept.
    void fail_storage(const std::string& reason);

    /// Returns true once a restart has been requested.
    [[nodiscard]] bool wants_restart() const noexcept { return restart_wanted_; }
    /// Returns the fatal error with its code, or an empty string if there is none.
    [[nodiscard]] std::string failure() const;
    /// Returns the first disk failure, or an empty string if there is none.
    [[nodiscard]] std::string storage_failure() const;

  private:
    const std::function<void()> wake_;
    std::atomic<bool> restart_wanted_ = false;
    Published<std::string> storage_failure_;
    Published<datadir::StartError> failure_;
};

}  // namespace otento::lifecycle
