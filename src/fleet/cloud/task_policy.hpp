// The decisions that an ECS task makes about its node. They use no clock, files or network.
#pragma once

#include <fleet/cloud/control.hpp>
#include <fleet/cluster_client/cluster_client.hpp>

#include <optional>
#include <string>

namespace otento::cloud {

/// The autopilot's default for minVoters. A smaller service lowers it to its number of tasks.
inline constexpr uint32_t VOTERS_MIN = 3;

/// Returns the file that exists once the node in `datadir` has been ready with all old blocks.
[[nodiscard]] inline std::string complete_marker(const std::string& datadir) {
    return datadir + "/blocks-complete";
}
/// Returns the file that exists from the start of a restore into `datadir` until the node is ready.
[[nodiscard]] inline std::string restore_marker(const std::string& datadir) {
    return datadir + ".restoring";
}

/// Returns why ECS should replace the task, or an empty string if it should keep the task.
///
/// A new node must be ready and have all old blocks, because ECS stops an old task as soon as its
/// successor is healthy. After that, a node is unhealthy only if another node leads, which proves
/// that the cluster does not depend on this disk.
/// @param was_complete  True if the node has been ready with all old blocks before.
[[nodiscard]] std::string health_problem(const cluster_client::NodeStatus& node, bool was_complete);

/// Returns true if a deployment or scale-in must not stop the task, because the cluster has no
/// leader or too few voters.
/// @param desired  The service's number of tasks. 0 means that the service is being deleted.
[[nodiscard]] bool needs_protection(const TaskReport& report, uint32_t desired) noexcept;

/// Measures for how long the archive has lacked a block that the node has.
class ArchiveLag {
  public:
    /// Records one comparison, and returns the lag in seconds.
    /// @param archived  The archive's newest block, or nothing if the archive is absent or
    ///                  unreadable.
    uint64_t observe(uint64_t head, std::optional<uint64_t> archived, uint64_t now_s);

  private:
    bool behind_ = false;
    uint64_t awaited_ = 0;  ///< The node's head at `since_s_`.
    uint64_t since_s_ = 0;
};

}  // namespace otento::cloud
