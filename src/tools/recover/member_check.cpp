#include <tools/recover/member_check.hpp>

#include <tools/recover/error_codes.hpp>

#include <fmt/core.h>

#include <algorithm>
#include <utility>

namespace otento::recover {
namespace {

/// Returns whether log `a` is more up to date than log `b` (Raft 5.4.1).
bool is_more_recent(const sync::LogStatus& a, const sync::LogStatus& b) {
    return std::pair(a.last_term, a.last_index) > std::pair(b.last_term, b.last_index);
}

}  // namespace

ToolResult<sync::LogStatus> find_own_log(std::span<const MemberStatus> members,
                                         uint64_t own_raft_id) {
    for (const MemberStatus& member : members) {
        if (member.address.raft_id == own_raft_id && member.log) {
            return *member.log;
        }
    }
    return tool_failure(RECOVER_NOT_A_MEMBER,
                        fmt::format("this node (Raft ID {}) was removed from the cluster, so its "
                                    "log may be out of date. Start it with --join to rejoin",
                                    own_raft_id));
}

ToolResult<void> check_members(std::span<const MemberStatus> members, const sync::LogStatus& own) {
    for (const MemberStatus& member : members) {
        if (member.log && member.log->leader != 0) {
            return tool_failure(
                RECOVER_NOT_NEEDED,
                fmt::format("the cluster is still running: member {} follows member {}. Start this "
                            "node normally, and it will reconnect",
                            member.address.raft_id, member.log->leader));
        }
    }
    const auto voters = std::ranges::count_if(members, &MemberStatus::voter);
    const auto reachable = std::ranges::count_if(
        members, [](const MemberStatus& member) { return member.voter && member.log.has_value(); });
    if (2 * reachable > voters) {
        return tool_failure(
            RECOVER_NOT_NEEDED,
            fmt::format("{} of {} voters are available, counting this node, which is a majority. "
                        "Start this node normally, and the cluster will resume without losing data",
                        reachable, voters));
    }
    for (const MemberStatus& member : members) {
        if (member.log && is_more_recent(*member.log, own)) {
            return tool_failure(
                RECOVER_LOG_BEHIND,
                fmt::format("member {} has a more recent Raft log than this node. Stop that member "
                            "and run this command on its data directory",
                            member.address.raft_id));
        }
    }
    return {};
}

uint64_t recovered_generation(uint64_t log_generation, uint64_t archive_generation,
                              uint64_t now_ms) noexcept {
    return std::max({log_generation + 1, now_ms, archive_generation + 1});
}

}  // namespace otento::recover
