#include <cluster/consensus/autopilot_driver.hpp>

#include <cluster/consensus/cluster_settings.hpp>
#include <common/base/logger.hpp>

#include <fmt/core.h>

#include <algorithm>

namespace otento::consensus {
namespace {

using autopilot::Decision;

constexpr uint64_t POLL_INTERVAL_MS = 1'000;
/// The poll interval while a promotion or removal is pending.
constexpr uint64_t FAST_POLL_INTERVAL_MS = 100;
constexpr size_t EVENTS_MAX = 50;

/// Returns the sentence that describes a decision in the log and in the autopilot's report.
std::string describe(const Decision& decision) {
    const std::string_view did = decision.action == Decision::Action::promote  ? "becomes a voter"
                                 : decision.action == Decision::Action::remove ? "is removed"
                                                                               : "stays";
    return fmt::format("member {} {}: it {}", decision.id, did, decision.reason);
}

/// Returns true if the member has been unreachable since it was marked as failed.
bool was_unreachable(const autopilot::Autopilot& pilot, uint64_t raft_id) {
    const auto found = pilot.records().find(raft_id);
    return found != pilot.records().end() && found->second.was_unreachable;
}

}  // namespace

void AutopilotDriver::observe(const ordering::Status& status,
                              const std::vector<PeerObservation>& peer_observations,
                              uint64_t now_ms) {
    const auto agreed = decode_cluster_settings(status.configuration.settings).autopilot;
    settings_ = agreed.value_or(autopilot::Settings{});
    must_propose_settings_ = !agreed && initial_settings_.has_value();
    const uint64_t since_ms = now_ms > peer_timeout_ms_ ? now_ms - peer_timeout_ms_ : 0;
    bool waits = false;
    std::vector<autopilot::Member> seen;
    for (const raft::Member& member : status.configuration.members) {
        const auto address = decode_member(member.address);
        const auto found =
            std::ranges::find(peer_observations, member.id, &PeerObservation::raft_id);
        const PeerObservation reported =
            found == peer_observations.end() ? PeerObservation{} : *found;
        autopilot::Member& one = seen.emplace_back(autopilot::Member{
            .id = member.id,
            .voter = member.voter,
            .wants_vote = address && address->wants_vote,
            .spare = address && address->spare,
            .marked_failed = address && address->gone,
            .reachable = reported.reachable,
            .in_sync = reported.in_sync,
        });
        if (member.id == status.self) {
            one.reachable = one.in_sync = true;
        } else if (status.leads()) {
            // The leader's replication state is more current than the status reports, which come
            // once a second.
            one.reachable = answered_since(status, member.id, since_ms);
            one.in_sync = has_log(status, member.id) && !reported.other_chain &&
                          (!one.spare || reported.in_sync);
        }
        waits = waits || one.marked_failed || (!one.voter && one.wants_vote && !one.spare);
        // A new leader ignores the mark of a running member until that member first responds.
        // Otherwise a leaving member would seem to have failed and returned, and would be kept.
        if (status.leads() && !one.reachable && reported.reachable &&
            !answered_since(status, member.id, 1) && !was_unreachable(autopilot_, member.id)) {
            one.marked_failed = false;
        }
    }
    autopilot_.observe(status.self, seen, now_ms);
    next_ = autopilot_.decide(settings_, now_ms);
    next_poll_ms_ = now_ms + (waits && status.leads() ? FAST_POLL_INTERVAL_MS : POLL_INTERVAL_MS);
}

MemberPlan AutopilotDriver::next_plan(const ordering::Status& status,
                                      std::vector<uint64_t> complete, uint64_t now_ms) const {
    if (must_propose_settings_) {
        return plan({.action = MemberAction::set_autopilot,
                     .asker = status.self,
                     .settings = autopilot::encode_settings(*initial_settings_)},
                    status, {.self = status.self});
    }
    MemberRequest request{.asker = status.self, .raft_id = next_.id};
    switch (next_.action) {
        case Decision::Action::none:
            return NothingToDo{};
        case Decision::Action::keep:
            return Change{without_gone_mark(status.configuration, next_.id), {}};
        case Decision::Action::promote:
            request.action = MemberAction::promote;
            break;
        case Decision::Action::remove:
            request.action = MemberAction::remove;
            request.force = true;
            break;
    }
    return plan(request, status,
                {.self = status.self,
                 .alive_since_ms = now_ms > peer_timeout_ms_ ? now_ms - peer_timeout_ms_ : 0,
                 .complete = std::move(complete)});
}

void AutopilotDriver::done(const ordering::Status& status, uint64_t now_ms) {
    next_poll_ms_ = now_ms + FAST_POLL_INTERVAL_MS;
    if (must_propose_settings_) {
        must_propose_settings_ = false;
        return;
    }
    autopilot_.done(next_, now_ms);
    events_.push_back({.at_ms = now_ms, .text = describe(next_)});
    logger::info("autopilot", "{}; the cluster now has {} voters", events_.back().text,
                 status.configuration.voters());
    if (events_.size() > EVENTS_MAX) {
        events_.pop_front();
    }
    next_ = {};
}

std::shared_ptr<const AutopilotReport> AutopilotDriver::report(uint64_t now_ms) const {
    auto out = std::make_shared<AutopilotReport>();
    out->settings = settings_;
    out->next = next_;
    for (const auto& [id, record] : autopilot_.records()) {
        out->members.push_back(record);
    }
    out->events.assign(events_.begin(), events_.end());
    out->seen_ms = now_ms;
    return out;
}

}  // namespace otento::consensus
