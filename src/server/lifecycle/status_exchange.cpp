#include <server/lifecycle/status_exchange.hpp>

#include <common/base/logger.hpp>
#include <ledger/chain/chain_rules.hpp>
#include <server/backend/error_codes.hpp>

#include <fmt/core.h>

namespace otento::lifecycle {

health::OwnChain StatusExchange::own_chain() const {
    return {.applied_index = parts_.ledger.status()->applied_index,
            .view = parts_.chain.view(),
            .rules = parts_.rules};
}

p2p::News StatusExchange::own_status() {
    const auto view = parts_.chain.view();
    agreement_.compare(own_chain(), *parts_.orderer.status(),
                       parts_.clock.monotonic_ns() / NS_PER_MS);
    const uint64_t awaited =
        parts_.confirmations.awaited(view->head_number(), [&](uint64_t number) {
            const auto header = view->header(number);
            return header && *header && (*header)->transactions_root != types::EMPTY_TRIE_ROOT;
        });
    const rpc::Confirmations::Activity activity = parts_.confirmations.activity();
    const p2p::News status{
        .missing_blocks = chain::missing_blocks(*view),
        .awaited_block = awaited,
        .blocks = view->head_number() + 1,
        .head = view->head()->hash,
        .applied_index = view->applied_index(),
        .halted = parts_.ledger.status()->state == consensus::LedgerState::halted,
        .rules = view->config().rule_changes.empty() ? parts_.rules
                                                     : chain::rules_digest(view->config()),
        .receipt_block = activity.receipt_block,
        .receipt_age_ms = activity.receipt_age_ms,
        .poll_age_ms = activity.poll_age_ms,
        .genesis_rules = parts_.rules,
        .rule_change = requested_change_.with([](const Hash& request) { return request; })};
    forward_requests(status);
    return status;
}

void StatusExchange::receive(uint64_t from, const p2p::News& status) {
    parts_.clock.record(from, status.unix_ms);
    const uint64_t now_ms = parts_.clock.monotonic_ns() / NS_PER_MS;
    const auto own = parts_.orderer.status();
    agreement_.receive(from, status, now_ms);
    const bool consistent = (status.understands & p2p::ANNOUNCES_HEADS) != 0;
    if (consistent == parts_.consistent) {
        other_guarantees_.erase(from);
    } else if (other_guarantees_.insert(from).second) {
        logger::warn(
            "node",
            "member {} runs {} --rpc.consistent, unlike this node; a node without the flag "
            "can give old results, so it must not share a load balancer with the others",
            from, consistent ? "with" : "without");
    }
    if (consistent) {  // It serves behind a load balancer.
        parts_.confirmations.merge({.receipt_block = status.receipt_block,
                                    .receipt_age_ms = status.receipt_age_ms,
                                    .poll_age_ms = status.poll_age_ms});
    }
    if (own->configuration.is_voter(from)) {  // Learners cannot change the verdict.
        agreement_.compare(own_chain(), *own, now_ms);
    }
    forward_requests(status);
}

/// Passes what a member's clients wait for to the ledger, which acts on it if this node leads.
void StatusExchange::forward_requests(const p2p::News& status) {
    if (status.awaited_block != 0) {
        parts_.ledger.await_block(status.awaited_block);
    }
    if (!status.rule_change.is_zero()) {
        parts_.ledger.request_rule_change(status.rule_change);
    }
}

void StatusExchange::request_rule_change(const Hash& request) {
    requested_change_.with([&request](Hash& current) { current = request; });
    forward_requests({.rule_change = request});
}

std::optional<rpc::Readiness> identity_notice(const GenerationWatch& generation,
                                              const StatusExchange& exchange,
                                              const ClusterJoin& join) {
    if (generation.is_superseded()) {
        return rpc::Readiness{.ready = false,
                              .reason = fmt::format("{} ({})", SUPERSEDED_MESSAGE, join.progress()),
                              .code = backend::SUPERSEDED.name};
    }
    health::Disagreement difference = exchange.disagreement();
    if (!difference.history.empty()) {
        return rpc::Readiness{.ready = false,
                              .reason = std::move(difference.history),
                              .code = backend::CHAIN_DIVERGED.name};
    }
    if (generation.is_checking()) {
        return rpc::Readiness{.ready = false,
                              .reason =
                                  "starting: checking that the cluster has not been restored from "
                                  "a backup without this node",
                              .code = backend::STARTING.name};
    }
    if (!difference.rules.empty()) {
        return rpc::Readiness{.ready = true,
                              .reason = std::move(difference.rules),
                              .code = backend::CHAIN_RULES_DIFFER.name};
    }
    return std::nullopt;
}

}  // namespace otento::lifecycle
