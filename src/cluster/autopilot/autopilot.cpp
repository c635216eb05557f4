#include <cluster/autopilot/autopilot.hpp>

#include <cluster/autopilot/fault.hpp>

#include <fmt/core.h>

#include <algorithm>

namespace otento::autopilot {
namespace {

using Action = Decision::Action;

constexpr uint64_t HOUR_MS = 3'600'000;
constexpr uint64_t FORGET_APART_MS = 30'000;
constexpr uint64_t BACK_AFTER_MS = 10'000;

Decision nothing(std::string why = {}) {
    return {.action = Action::none, .id = 0, .why = std::move(why)};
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

void Autopilot::look(uint64_t self, const std::vector<Member>& members, uint64_t now_ms) {
    self_ = self;
    std::map<uint64_t, Record> next;
    for (const Member& member : members) {
        const auto known = records_.find(member.id);
        Record record = known == records_.end() ? Record{} : known->second;
        record.member = member;
        const auto since = [now_ms](bool holds, uint64_t began_ms) {
            return !holds ? 0 : began_ms == 0 ? now_ms : began_ms;
        };
        record.in_sync_since_ms = since(member.answers && member.in_sync, record.in_sync_since_ms);
        record.silent_since_ms = since(!member.answers, record.silent_since_ms);
        record.answers_since_ms = since(member.answers, record.answers_since_ms);
        record.was_silent = member.gone && (record.was_silent || !member.answers);
        next.emplace(member.id, record);
    }
    records_ = std::move(next);
}

size_t Autopilot::voters() const {
    return static_cast<size_t>(std::ranges::count_if(
        records_, [](const auto& entry) { return entry.second.member.voter; }));
}

size_t Autopilot::answering_voters() const {
    return static_cast<size_t>(std::ranges::count_if(records_, [](const auto& entry) {
        return entry.second.member.voter && entry.second.member.answers;
    }));
}

bool Autopilot::is_ready(const Record& record, const Settings& settings, uint64_t now_ms) const {
    const Member& member = record.member;
    if (member.voter || !member.wants_vote || member.gone || !member.answers) {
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

std::string Autopilot::too_many_forgotten(uint64_t now_ms) const {
    const auto lately = static_cast<size_t>(std::ranges::count_if(
        forgotten_at_ms_, [now_ms](uint64_t at_ms) { return now_ms - at_ms < HOUR_MS; }));
    const size_t allowed = (voters() + lately - 1) / 2;
    if (lately >= allowed) {
        return fmt::format(
            "{} unreachable members were already removed in the last hour, and the limit is {}",
            lately, allowed);
    }
    if (lately != 0 && now_ms - forgotten_at_ms_.back() < FORGET_APART_MS) {
        return "another unreachable member was removed less than 30 s ago";
    }
    return {};
}

/// Returns the next step towards removing a voter that has failed or is leaving.
Decision Autopilot::lose(const Record& lost, const Settings& settings, uint64_t now_ms) const {
    const Member& member = lost.member;
    const size_t left = voters() - 1;
    const size_t quorum = left / 2 + 1;
    const size_t answering = answering_voters() - (member.answers ? 1 : 0);
    const Record* spare = ready_spare(settings, now_ms);
    const bool enough = left >= settings.voters_min || broken(Fault::spare_is_not_awaited);
    if (left == 0) {
        return nothing(
            fmt::format("member {} cannot be removed because it is the last voter", member.id));
    }
    if (!enough && spare == nullptr) {
        return nothing(fmt::format(
            "member {} has failed or is leaving, but removing it would leave {} voters, the "
            "minimum is {}, and no other member is in sync to replace it: start another node",
            member.id, left, settings.voters_min));
    }
    // A reachable voter stays until its replacement is promoted. An unreachable one only raises the
    // quorum, so it is removed first.
    if (member.answers && !enough && !broken(Fault::living_one_goes_first)) {
        return {.action = Action::promote,
                .id = spare->member.id,
                .why = fmt::format("replaces member {}", member.id)};
    }
    if (answering < quorum && !broken(Fault::quorum_is_not_counted)) {
        return nothing(
            fmt::format("member {} has failed or is leaving, but of the {} remaining voters only "
                        "{} are reachable and {} are needed: bring another voter back",
                        member.id, left, answering, quorum));
    }
    return {.action = Action::remove,
            .id = member.id,
            .why = member.gone ? std::string(member.answers ? "is leaving permanently"
                                                            : "has failed permanently")
                               : fmt::format("has been unreachable for {} s",
                                             (now_ms - lost.silent_since_ms) / 1000)};
}

/// Returns the next promotion of a learner, if any. Spares are promoted so that the number of
/// voters stays odd, because an even number tolerates no more failures than the odd number below
/// it.
Decision Autopilot::fill(const Settings& settings, uint64_t now_ms) const {
    const size_t count = voters();
    size_t ready = 0;
    const Record* first = nullptr;
    std::string waits;
    for (const auto& [id, record] : records_) {
        const Member& member = record.member;
        if (member.voter || !member.wants_vote || member.gone) {
            continue;
        }
        if (!is_ready(record, settings, now_ms)) {
            waits =
                fmt::format("member {} {}", id,
                            !member.answers   ? "is unreachable"
                            : !member.in_sync ? "is not in sync yet"
                                              : "has not been in sync long enough to be promoted");
        } else if (!member.spare) {
            return {.action = Action::promote, .id = id, .why = "is in sync"};
        } else {
            ++ready;
            first = first == nullptr ? &record : first;
        }
    }
    if (first == nullptr) {
        return nothing(std::move(waits));
    }
    if (count >= settings.voters_max) {
        return nothing(fmt::format("{} spares are on standby: the cluster already has {} voters",
                                   ready, count));
    }
    if (count % 2 == 1 && ready < 2) {
        return nothing(
            fmt::format("member {} stays a spare: {} voters tolerate no more failures than {}",
                        first->member.id, count + 1, count));
    }
    return {
        .action = Action::promote,
        .id = first->member.id,
        .why = fmt::format("has been in sync for {} s", (now_ms - first->in_sync_since_ms) / 1000)};
}

Decision Autopilot::decide(const Settings& settings, uint64_t now_ms) const {
    if (!settings.enabled) {
        return nothing("the autopilot was disabled with otento_setAutopilot");
    }
    std::string obstacle;
    for (const auto& [id, record] : records_) {
        const Member& member = record.member;
        const bool is_back = member.gone && record.was_silent && member.answers &&
                             !broken(Fault::return_is_not_noticed);
        if (is_back) {
            if (now_ms - record.answers_since_ms >= BACK_AFTER_MS) {
                return {.action = Action::keep,
                        .id = id,
                        .why = "was reported as failed, but is reachable again"};
            }
            obstacle = fmt::format("member {} was reported as failed, but is reachable again", id);
            continue;
        }
        const bool chosen_silence = settings.forget_after_ms != 0 && id != self_ &&
                                    record.silent_since_ms != 0 &&
                                    now_ms - record.silent_since_ms >= settings.forget_after_ms;
        const bool dead = chosen_silence || (broken(Fault::silence_is_death) && !member.answers);
        if (!member.gone && !dead) {
            continue;
        }
        if (!member.gone) {
            if (std::string many = too_many_forgotten(now_ms); !many.empty()) {
                obstacle = fmt::format("member {} is unreachable, but {}", id, many);
                continue;
            }
        }
        Decision decision =
            member.voter
                ? lose(record, settings, now_ms)
                : Decision{.action = Action::remove, .id = id, .why = "has failed permanently"};
        if (decision.action != Action::none) {
            return decision;
        }
        obstacle = std::move(decision.why);
    }
    Decision decision = fill(settings, now_ms);
    if (decision.action == Action::none && !obstacle.empty()) {
        decision.why = std::move(obstacle);
    }
    return decision;
}

void Autopilot::done(const Decision& decision, uint64_t now_ms) {
    const auto found = records_.find(decision.id);
    if (decision.action != Action::remove || found == records_.end() || found->second.member.gone) {
        return;
    }
    while (!forgotten_at_ms_.empty() && now_ms - forgotten_at_ms_.front() >= HOUR_MS) {
        forgotten_at_ms_.pop_front();
    }
    forgotten_at_ms_.push_back(now_ms);
}

}  // namespace otento::autopilot
