#include <cluster/autopilot/autopilot.hpp>

#include <cluster/autopilot/fault.hpp>

#include <fmt/core.h>

#include <algorithm>

namespace otento::autopilot {
namespace {

using Action = Decision::Action;

constexpr uint64_t HOUR_MS = 3'600'000;
constexpr uint64_t REMOVAL_INTERVAL_MS = 30'000;
constexpr uint64_t RECOVERED_AFTER_MS = 10'000;

Decision no_action(std::string reason = {}) {
    return {.action = Action::none, .id = 0, .reason = std::move(reason)};
}

}  // namespace

std::string_view to_string(Decision::Action action) noexcept {
    switch (action) {
        case Action::none:
            return "none";
        case Action::promote:
            return "promote";
        case Action::remove:
            return "remove";
        case Action::keep:
            return "keep";
    }
    return "unknown";
}

void Autopilot::observe(uint64_t self, const std::vector<Member>& members, uint64_t now_ms) {
    self_ = self;
    std::map<uint64_t, Record> next;
    for (const Member& member : members) {
        const auto known = records_.find(member.id);
        Record record = known == records_.end() ? Record{} : known->second;
        record.member = member;
        const auto since = [now_ms](bool holds, uint64_t began_ms) {
            return !holds ? 0 : began_ms == 0 ? now_ms : began_ms;
        };
        record.in_sync_since_ms =
            since(member.reachable && member.in_sync, record.in_sync_since_ms);
        record.unreachable_since_ms = since(!member.reachable, record.unreachable_since_ms);
        record.reachable_since_ms = since(member.reachable, record.reachable_since_ms);
        record.was_unreachable =
            member.marked_failed && (record.was_unreachable || !member.reachable);
        next.emplace(member.id, record);
    }
    records_ = std::move(next);
}

size_t Autopilot::voters() const {
    return static_cast<size_t>(std::ranges::count_if(
        records_, [](const auto& entry) { return entry.second.member.voter; }));
}

size_t Autopilot::reachable_voters() const {
    return static_cast<size_t>(std::ranges::count_if(records_, [](const auto& entry) {
        return entry.second.member.voter && entry.second.member.reachable;
    }));
}

bool Autopilot::is_ready(const Record& record, const Settings& settings, uint64_t now_ms) const {
    const Member& member = record.member;
    if (member.voter || !member.wants_vote || member.marked_failed || !member.reachable) {
        return false;
    }
    if (broken(Fault::sync_is_not_awaited)) {
        return true;
    }
    // A learner that an operator added as a peer is promoted at once. A spare must first be stable.
    return record.in_sync_since_ms != 0 &&
           (!member.spare || now_ms - record.in_sync_since_ms >= settings.stable_ms);
}

const Record* Autopilot::ready_spare(const Settings& settings, uint64_t now_ms) const {
    const auto found = std::ranges::find_if(
        records_, [&](const auto& entry) { return is_ready(entry.second, settings, now_ms); });
    return found == records_.end() ? nullptr : &found->second;
}

std::string Autopilot::removal_limit_reason(uint64_t now_ms) const {
    const auto recent = static_cast<size_t>(std::ranges::count_if(
        timeout_removals_ms_, [now_ms](uint64_t at_ms) { return now_ms - at_ms < HOUR_MS; }));
    const size_t allowed = (voters() + recent - 1) / 2;
    if (recent >= allowed) {
        return fmt::format(
            "its removal must wait because {} unreachable members were already removed in the last "
            "hour, and the limit is {}",
            recent, allowed);
    }
    if (recent != 0 && now_ms - timeout_removals_ms_.back() < REMOVAL_INTERVAL_MS) {
        return "its removal must wait because another unreachable member was removed less than 30 "
               "s ago";
    }
    return {};
}

/// Returns the next step towards removing a voter that has failed or is leaving.
Decision Autopilot::plan_removal(const Record& record, const Settings& settings,
                                 uint64_t now_ms) const {
    const Member& member = record.member;
    const size_t left = voters() - 1;
    const size_t quorum = left / 2 + 1;
    const size_t reachable = reachable_voters() - (member.reachable ? 1 : 0);
    const Record* spare = ready_spare(settings, now_ms);
    const bool enough = left >= settings.voters_min || broken(Fault::spare_is_not_awaited);
    if (left == 0) {
        return no_action(
            fmt::format("member {} cannot be removed because it is the last voter", member.id));
    }
    if (!enough && spare == nullptr) {
        return no_action(fmt::format(
            "member {} has failed or is leaving, but removing it would leave {} voters, the "
            "minimum is {}, and no other member is in sync to replace it: start another node",
            member.id, left, settings.voters_min));
    }
    // A reachable voter stays until its replacement is promoted. An unreachable one only raises the
    // quorum, so it is removed first.
    if (member.reachable && !enough && !broken(Fault::live_voter_is_removed_first)) {
        return {.action = Action::promote,
                .id = spare->member.id,
                .reason = fmt::format("replaces member {}", member.id)};
    }
    if (reachable < quorum && !broken(Fault::quorum_is_not_counted)) {
        return no_action(
            fmt::format("member {} has failed or is leaving, but of the {} remaining voters only "
                        "{} are reachable and {} are needed: bring another voter back",
                        member.id, left, reachable, quorum));
    }
    return {.action = Action::remove,
            .id = member.id,
            .reason = member.marked_failed
                          ? std::string(member.reachable ? "is leaving permanently"
                                                         : "has failed permanently")
                          : fmt::format("has been unreachable for {} s",
                                        (now_ms - record.unreachable_since_ms) / 1000)};
}

/// Returns the next promotion of a learner, if any. Spares are promoted so that the number of
/// voters stays odd, because an even number tolerates no more failures than the odd number below
/// it.
Decision Autopilot::plan_promotion(const Settings& settings, uint64_t now_ms) const {
    const size_t count = voters();
    size_t ready = 0;
    const Record* first = nullptr;
    std::string waits;
    for (const auto& [id, record] : records_) {
        const Member& member = record.member;
        if (member.voter || !member.wants_vote || member.marked_failed) {
            continue;
        }
        if (!is_ready(record, settings, now_ms)) {
            waits = fmt::format("member {} {}", id,
                                !member.reachable ? "is unreachable"
                                : !member.in_sync
                                    ? "is not in sync with the leader yet"
                                    : "has not been in sync long enough to be promoted to voter");
        } else if (!member.spare) {
            return {.action = Action::promote, .id = id, .reason = "is in sync"};
        } else {
            ++ready;
            first = first == nullptr ? &record : first;
        }
    }
    if (first == nullptr) {
        return no_action(std::move(waits));
    }
    if (count >= settings.voters_max) {
        return no_action(fmt::format(
            "{} spare members stay on standby without a vote: the cluster already has {} voters",
            ready, count));
    }
    if (count % 2 == 1 && ready < 2) {
        return no_action(
            fmt::format("member {} stays a spare without a vote: {} voters tolerate no more "
                        "failures than {} voters do, so spares are promoted in pairs",
                        first->member.id, count + 1, count));
    }
    return {.action = Action::promote,
            .id = first->member.id,
            .reason = fmt::format("has been in sync with the leader for {} s",
                                  (now_ms - first->in_sync_since_ms) / 1000)};
}

Decision Autopilot::decide(const Settings& settings, uint64_t now_ms) const {
    if (!settings.enabled) {
        return no_action("the autopilot was disabled with otento_setAutopilot");
    }
    std::string obstacle;
    for (const auto& [id, record] : records_) {
        const Member& member = record.member;
        const bool is_back = member.marked_failed && record.was_unreachable && member.reachable &&
                             !broken(Fault::return_is_not_noticed);
        if (is_back) {
            if (now_ms - record.reachable_since_ms >= RECOVERED_AFTER_MS) {
                return {.action = Action::keep,
                        .id = id,
                        .reason = "was reported as failed, but is reachable again"};
            }
            obstacle = fmt::format("member {} was reported as failed, but is reachable again", id);
            continue;
        }
        const bool timed_out = settings.forget_after_ms != 0 && id != self_ &&
                               record.unreachable_since_ms != 0 &&
                               now_ms - record.unreachable_since_ms >= settings.forget_after_ms;
        const bool dead =
            timed_out || (broken(Fault::unreachable_counts_as_failed) && !member.reachable);
        if (!member.marked_failed && !dead) {
            continue;
        }
        if (!member.marked_failed) {
            if (std::string many = removal_limit_reason(now_ms); !many.empty()) {
                obstacle = fmt::format("member {} is unreachable, but {}", id, many);
                continue;
            }
        }
        Decision decision =
            member.voter
                ? plan_removal(record, settings, now_ms)
                : Decision{.action = Action::remove, .id = id, .reason = "has failed permanently"};
        if (decision.action != Action::none) {
            return decision;
        }
        obstacle = std::move(decision.reason);
    }
    Decision decision = plan_promotion(settings, now_ms);
    if (decision.action == Action::none && !obstacle.empty()) {
        decision.reason = std::move(obstacle);
    }
    return decision;
}

void Autopilot::done(const Decision& decision, uint64_t now_ms) {
    const auto found = records_.find(decision.id);
    if (decision.action != Action::remove || found == records_.end() ||
        found->second.member.marked_failed) {
        return;
    }
    while (!timeout_removals_ms_.empty() && now_ms - timeout_removals_ms_.front() >= HOUR_MS) {
        timeout_removals_ms_.pop_front();
    }
    timeout_removals_ms_.push_back(now_ms);
}

}  // namespace otento::autopilot
