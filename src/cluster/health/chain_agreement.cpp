#include <cluster/health/chain_agreement.hpp>

#include <common/base/logger.hpp>

#include <fmt/format.h>

#include <algorithm>

namespace otento::health {
namespace {

/// Returns a description of how a member's chain contradicts this node's chain, or an empty string
/// if it does not.
std::string find_contradiction(uint64_t raft_id, const p2p::News& news, const OwnChain& own) {
    const chain::ChainView& view = *own.view;
    if (news.blocks == 0 || news.head.is_zero()) {
        return {};
    }
    const uint64_t their_head = news.blocks - 1;
    if (their_head <= view.head_number()) {
        const auto ours = view.hash_of(their_head);
        return ours && *ours && **ours != news.head
                   ? fmt::format("member {} has a different block {} than this node", raft_id,
                                 their_head)
                   : std::string();
    }
    // A member that is merely ahead has also applied more of the log.
    return news.applied_index != 0 && news.applied_index <= own.applied_index
               ? fmt::format("this node has skipped block {}, which member {} has applied",
                             view.head_number() + 1, raft_id)
               : std::string();
}

}  // namespace

void ChainAgreement::receive(uint64_t raft_id, const p2p::News& news, uint64_t now_ms) {
    reports_[raft_id] = {.news = news, .received_ms = now_ms};
}

/// Returns why this node's chain is not the cluster's, or an empty string. A follower compares
/// itself with its leader. A leader, or a node without one, is wrong if most of the reporting
/// voters contradict it. Reports from halted members are ignored.
std::string ChainAgreement::compare_history(const OwnChain& ours,
                                            const ordering::Status& own) const {
    const bool hears_leader = reports_.contains(own.leadership.leader);
    size_t witnesses = 0;
    std::vector<std::string> contradictions;
    for (const auto& [raft_id, report] : reports_) {
        if (report.news.halted || !own.configuration.is_voter(raft_id) ||
            (hears_leader && raft_id != own.leadership.leader)) {
            continue;
        }
        ++witnesses;
        if (std::string text = find_contradiction(raft_id, report.news, ours); !text.empty()) {
            contradictions.push_back(std::move(text));
        }
    }
    if (2 * contradictions.size() <= witnesses) {
        return {};
    }
    return fmt::format(
        "this node's chain differs from the cluster's: {}. If the other members are right, stop "
        "this node, give it their genesis file, move geth/chaindata out of its data directory and "
        "start it again",
        contradictions.front());
}

void ChainAgreement::compare(const OwnChain& ours, const ordering::Status& own, uint64_t now_ms) {
    std::erase_if(reports_, [now_ms](const auto& entry) {
        return now_ms > entry.second.received_ms + STATUS_LIFETIME_MS;
    });
    Disagreement found{.history = compare_history(ours, own)};
    std::vector<uint64_t> differing;
    std::map<Hash, size_t> votes;
    for (const auto& [raft_id, report] : reports_) {
        // An earlier release has only the rules of its genesis file, and reports them in `rules`.
        const Hash& rules =
            report.news.genesis_rules.is_zero() ? report.news.rules : report.news.genesis_rules;
        if (!rules.is_zero() && rules != ours.rules) {
            differing.push_back(raft_id);
            votes[rules] += own.configuration.is_voter(raft_id) ? 1 : 0;
        }
    }
    if (!differing.empty()) {
        found.rules = fmt::format(
            "the chain rules or the fork schedule of member {} differ from this node's; give all "
            "nodes the same genesis file",
            fmt::join(differing, ", "));
        found.outvoted_on_rules = std::ranges::any_of(votes, [&own](const auto& entry) {
            return 2 * entry.second > own.configuration.voters();
        });
    }
    const Disagreement before = current();
    if (found == before) {
        return;
    }
    if (!found.history.empty() && before.history.empty()) {
        logger::error("node", "{}", found.history);
    }
    if (!found.rules.empty() && found.rules != before.rules) {
        logger::warn("node", "{}", found.rules);
    }
    current_.set(std::make_shared<const Disagreement>(std::move(found)));
}

Disagreement ChainAgreement::current() const {
    const auto published = current_.get();
    return published ? *published : Disagreement{};
}

}  // namespace otento::health
