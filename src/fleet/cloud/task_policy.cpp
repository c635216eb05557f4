#include <fleet/cloud/task_policy.hpp>

#include <fmt/core.h>

#include <algorithm>

namespace otento::cloud {

std::string health_problem(const cluster_client::NodeStatus& node, bool was_complete) {
    const bool other_leads = node.view.leader != 0 && node.view.leader != node.raft_id;
    if (!node.ready && (!was_complete || other_leads)) {
        return "the node is not ready: " + node.reason;
    }
    if (!was_complete && node.missing_blocks != 0) {
        return fmt::format("the node is new and still has to fetch {} old blocks",
                           node.missing_blocks);
    }
    return {};
}

bool needs_protection(const TaskReport& report, uint32_t desired) noexcept {
    if (report.raft_id == 0 || desired == 0) {
        return false;
    }
    // A service of one or two tasks replaces its voters by promoting the successor first.
    return report.phase == Phase::no_leader ||
           (report.voter && desired >= VOTERS_MIN && report.voters < VOTERS_MIN);
}

uint64_t ArchiveLag::observe(uint64_t head, std::optional<uint64_t> archived, uint64_t now_s) {
    if (!behind_ || (archived && *archived >= awaited_)) {
        behind_ = !archived || *archived < head;
        awaited_ = head;
        since_s_ = now_s;
    }
    return now_s - std::min(now_s, since_s_);
}

}  // namespace otento::cloud
