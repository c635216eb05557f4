// Delays the restart of a node after a disk failure until the disk accepts writes again.
#pragma once

#include <cluster/health/disk_failure.hpp>
#include <ledger/config/options.hpp>

#include <csignal>
#include <string>

namespace otento::lifecycle {

/// Decides whether and when the main loop starts a node again after a disk failure.
class DiskRetry {
  public:
    /// Creates the policy for restarting a node after disk failures.
    /// @param signals  The signals that the caller has blocked. SIGINT and SIGTERM end any wait.
    DiskRetry(const config::NodeOptions& options, const sigset_t& signals)
        : options_(options), signals_(signals) {}

    /// Records that the node has started successfully.
    void started() noexcept { after_failure_ = false; }
    /// Returns true if a failed start should be retried, because it follows a disk failure or the
    /// disk is full or failing now. Other errors, such as an invalid flag, are permanent.
    [[nodiscard]] bool should_retry() const;
    /// Waits after a failed start until the disk is no longer full or failing. Returns the stop
    /// signal that interrupted the wait, or 0.
    [[nodiscard]] int wait_to_start(const std::string& error) { return wait(error, false); }
    /// Waits, while a node with a failed disk keeps serving, until all its folders accept writes.
    /// Returns the stop signal that interrupted the wait, or 0.
    [[nodiscard]] int wait_to_restart(const std::string& error) { return wait(error, true); }

  private:
    [[nodiscard]] std::optional<disk::DiskError> probe() const;
    [[nodiscard]] int wait(const std::string& error, bool serving);
    [[nodiscard]] int sleep(uint64_t ms) const;

    const config::NodeOptions& options_;
    const sigset_t& signals_;
    health::RestartBackoff backoff_;
    bool after_failure_ = false;
};

}  // namespace otento::lifecycle
