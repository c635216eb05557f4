#include <server/lifecycle/allowlist_enforcer.hpp>

#include <common/base/logger.hpp>

namespace otento::lifecycle {

void AllowlistEnforcer::update() {
    constexpr uint64_t REPORT_INTERVAL_MS = 2'000;
    if (!parts_.chain.config().permissions) {
        return;
    }
    parts_.allowlist.refresh(*parts_.chain.view());
    if (!parts_.removes_members) {
        return;
    }
    const auto status = parts_.orderer.status();
    const uint64_t now_ms = parts_.clock.monotonic_ns() / NS_PER_MS;
    for (const uint64_t id : parts_.allowlist.unapproved_members(status->configuration)) {
        const bool responsible =
            id == status->self || status->leadership.role == raft::Role::leader;
        if (responsible && now_ms >= reported_ms_ + REPORT_INTERVAL_MS) {
            reported_ms_ = now_ms;
            logger::info(
                "p2p", "the permission contracts do not approve member {}: requesting its removal",
                id);
            parts_.orderer.change_membership(
                {.action = consensus::MemberAction::report_gone, .raft_id = id},
                [](const consensus::MemberAnswer&) {});
        }
    }
}

}  // namespace otento::lifecycle
