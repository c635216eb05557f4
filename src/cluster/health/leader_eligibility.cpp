#include <cluster/health/leader_eligibility.hpp>

#include <fmt/core.h>

#include <cstdlib>

namespace otento::health {
namespace {

struct Finding {
    std::string_view reason;
    std::string text;
};

/// Returns the most serious health problem that keeps this node from leading, or an empty result if
/// the node is healthy.
Finding find(const HealthSignals& signals) {
    if (signals.log_full) {
        return {"log", "the disk has no space for the Raft log"};
    }
    if (!signals.state.empty()) {
        return {"state", signals.state};
    }
    if (signals.unapplied_ms >= LeaderEligibility::UNAPPLIED_MS) {
        return {"state", "applying committed entries has stalled"};
    }
    if (signals.rules_differ) {
        return {"rules",
                "a majority of the voters has another fork schedule or other chain rules than this "
                "node"};
    }
    if (signals.clock_ms != 0) {
        return {"clock", fmt::format("this node's clock is {} s {} the other members' clocks",
                                     std::abs(signals.clock_ms) / 1000,
                                     signals.clock_ms > 0 ? "ahead of" : "behind")};
    }
    if (signals.outpaced_ms >= LeaderEligibility::OUTPACED_MS) {
        return {"disk", "this node's disk is slower than those of the other members"};
    }
    return {};
}

}  // namespace

bool LeaderEligibility::update(const HealthSignals& signals, uint64_t now_ms) {
    const bool before = eligible();
    Finding finding = find(signals);
    if (!finding.reason.empty()) {
        reason_ = finding.reason;
        text_ = std::move(finding.text);
        last_ms_ = now_ms;
    } else if (now_ms - last_ms_ >= RECOVERY_MS) {
        reason_ = {};
        text_.clear();
    }
    return eligible() != before;
}

}  // namespace otento::health
