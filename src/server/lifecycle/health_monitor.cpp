#include <server/lifecycle/health_monitor.hpp>

namespace otento::lifecycle {

health::HealthSignals HealthMonitor::check(const raft::Configuration& members) {
    std::vector<uint64_t> ids;
    for (const raft::Member& member : members.members) {
        ids.push_back(member.id);
    }
    parts_.clock.set_members(ids);

    health::HealthSignals out;
    out.clock_ms = parts_.clock.skew_ms();
    const auto status = parts_.ledger.status();
    if (const auto failure = parts_.chain.store().failure()) {
        out.state = failure->text;
        if (failure->code != database::StoreError::corrupt) {  // No restart repairs corruption.
            parts_.run_state.fail_storage(failure->text);
        }
    } else if (status->state == consensus::LedgerState::halted) {
        out.state = "this node has halted and applies no blocks: " + status->reason;
    } else {
        out.state = status->reason;
    }
    health::Disagreement difference = parts_.exchange.disagreement();
    out.rules_differ = difference.outvoted_on_rules;
    if (out.state.empty()) {
        out.state = std::move(difference.history);
    }
    return out;
}

}  // namespace otento::lifecycle
