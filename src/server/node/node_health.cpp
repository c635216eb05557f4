// The node's steps that concern its own health: what it tells the raft thread about itself, and
// what it does when a disk fails under it.
#include <cluster/health/block_time_guard.hpp>
#include <server/node/node_parts.hpp>

#include <common/base/logger.hpp>

namespace otento::node {

void Node::Parts::watch_health(runtime::RaftHooks& hooks) {
    hooks.health_signals = [this](const raft::Configuration& members) {
        return health_signals(members);
    };
    hooks.log_failed = [this](const std::string& reason) { fail_storage(reason); };
    const auto guard = std::make_shared<health::BlockTimeGuard>(
        health::BlockTimeGuard::Parts{
            .clock = agreed_clock,
            .time_of =
                [this](BytesView block) { return health::block_time_ns(block, chain->config()); },
            .head_time =
                [this] {
                    const auto view = chain->view();
                    return health::block_time_ns(view->head()->block->header, view->config());
                }},
        options.election_timeout_max_ms);
    hooks.admits = [guard](const raft::Message& message, uint64_t now_ms) {
        return guard->admits(message, now_ms);
    };
}

/// On the raft thread.
health::HealthSignals Node::Parts::health_signals(const raft::Configuration& members) {
    std::vector<uint64_t> ids;
    for (const raft::Member& member : members.members) {
        ids.push_back(member.id);
    }
    agreed_clock.set_members(ids);
    health::HealthSignals out;
    out.clock_ms = agreed_clock.skew_ms();
    const auto status = ledger->status();
    if (const auto failure = chain->store().failure()) {
        out.state = failure->text;
        if (failure->code != database::StoreError::corrupt) {  // Which no new start repairs.
            fail_storage(failure->text);
        }
    } else if (status->state == consensus::LedgerState::halted) {
        out.state = "it applies no blocks: " + status->reason;
    } else {
        out.state = status->reason;
    }
    health::Disagreement difference = agreement.current();
    out.rules_differ = difference.outvoted_on_rules;
    if (out.state.empty()) {
        out.state = std::move(difference.history);
    }
    return out;
}

/// The node goes on to serve what it can. What has failed is usable again only when everything is
/// closed and opened anew.
void Node::Parts::fail_storage(const std::string& reason) {
    if (storage_failure.get() == nullptr) {
        storage_failure.set(std::make_shared<const std::string>(reason));
        wake();
    }
}

}  // namespace otento::node
