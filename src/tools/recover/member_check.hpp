// Decides from the other members' logs whether a recovery is necessary, and whether this node is
// the right one to recover from.
#pragma once

#include <cluster/consensus/member.hpp>
#include <cluster/sync/requests.hpp>
#include <tools/tool_error/tool_error.hpp>

#include <optional>
#include <span>
#include <string>

namespace otento::recover {

/// The state of one cluster member, as it reported it or, for this node, as read from disk.
struct MemberStatus {
    consensus::MemberAddress address{};
    bool voter = false;
    /// Where this member's Raft log ends; empty if the member is unreachable.
    std::optional<sync::LogStatus> log{};
    /// Why the status of this member's Raft log could not be obtained.
    std::string error{};
};

/// Returns this node's own log status. Fails if the node has been removed from the cluster.
[[nodiscard]] ToolResult<sync::LogStatus> find_own_log(std::span<const MemberStatus> members,
                                                       uint64_t own_raft_id);

/// Fails if the cluster has a leader, if a majority of voters is reachable (counting this node), or
/// if a reachable member has a more recent log than `own`.
[[nodiscard]] ToolResult<void> check_members(std::span<const MemberStatus> members,
                                             const sync::LogStatus& own);

/// Returns the generation of the recovered cluster. It is higher than the generations of the node's
/// log and of the archive, and at least the current Unix time in milliseconds.
[[nodiscard]] uint64_t recovered_generation(uint64_t log_generation, uint64_t archive_generation,
                                            uint64_t now_ms) noexcept;

}  // namespace otento::recover
