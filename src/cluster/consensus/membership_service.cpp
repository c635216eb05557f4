#include <cluster/consensus/membership_service.hpp>

#include <common/base/logger.hpp>

#include <fmt/core.h>

#include <algorithm>

namespace otento::consensus {
namespace {

MemberAnswer make_rejection(std::string text) {
    return {.kind = MemberAnswer::refused, .raft_id = 0, .text = std::move(text)};
}

}  // namespace

void MembershipService::submit(MemberRequest request, Done done, uint64_t now_ms) {
    const ordering::Status& status = port_.current();
    request.asker = status.self;
    if (stopped_) {
        done(make_rejection("the node is shutting down"));
        return;
    }
    if (std::string reason = refused_at_once(request, status.configuration, status.self);
        !reason.empty()) {
        done(make_rejection(std::move(reason)));
        return;
    }
    if (pending_.size() >= options_.waiting_max) {
        done(make_rejection("too many membership requests are pending; try again later"));
        return;
    }
    pending_[next_ticket_++] = {.request = std::move(request),
                                .done = std::move(done),
                                .deadline_ms = now_ms + options_.deadline_ms,
                                .sent_to = 0,
                                .sent_term = 0,
                                .send_at_ms = now_ms};
    next_deadline_ms_ = now_ms;
}

void MembershipService::on_request(uint64_t from, BytesView frame, uint64_t now_ms) {
    auto decoded = decode_request(frame);
    if (!decoded || stopped_) {
        return;
    }
    decoded->request.asker = from;
    enqueue(from, decoded->ticket, std::move(decoded->request), now_ms);
    next_deadline_ms_ = now_ms;
}

void MembershipService::on_response(uint64_t from, BytesView frame) {
    auto decoded = decode_answer(frame);
    const auto found = decoded ? pending_.find(decoded->ticket) : pending_.end();
    if (found == pending_.end() || found->second.sent_to != from) {
        return;
    }
    respond(port_.current().self, decoded->ticket, std::move(decoded->answer), from);
}

void MembershipService::enqueue(uint64_t from, uint64_t ticket, MemberRequest request,
                                uint64_t now_ms) {
    for (Queued& known : queue_) {
        if (known.from == from && known.ticket == ticket) {
            return;  // This is a duplicate of a request that is already queued.
        }
    }
    if (queue_.size() >= options_.waiting_max) {
        respond(from, ticket,
                make_rejection("too many membership requests are pending; try again later"),
                port_.current().self);
        return;
    }
    queue_.push_back({.from = from,
                      .ticket = ticket,
                      .request = std::move(request),
                      .deadline_ms = now_ms + options_.deadline_ms});
}

// --- On the node that received the client's request

void MembershipService::send_pending(const ordering::Status& status, uint64_t now_ms) {
    const uint64_t leader = status.leadership.leader;
    std::vector<uint64_t> expired;
    for (auto& [ticket, pending] : pending_) {
        if (now_ms >= pending.deadline_ms) {
            expired.push_back(ticket);
            continue;
        }
        retry_at(pending.deadline_ms);
        const bool moved = pending.sent_to != 0 && (leader != pending.sent_to ||
                                                    status.leadership.term != pending.sent_term);
        if (leader == 0 || (now_ms < pending.send_at_ms && !moved)) {
            retry_at(leader == 0 ? now_ms + options_.retry_ms : pending.send_at_ms);
            continue;
        }
        pending.request.repeated = pending.request.repeated || pending.sent_to != 0;
        pending.sent_to = leader;
        pending.sent_term = status.leadership.term;
        pending.send_at_ms = now_ms + options_.resend_ms;
        retry_at(pending.send_at_ms);
        if (leader == status.self) {
            enqueue(leader, ticket, pending.request, now_ms);
        } else {
            port_.send_request(leader, encode_request(ticket, pending.request));
        }
    }
    for (const uint64_t ticket : expired) {
        const bool unsent = pending_.at(ticket).sent_to == 0;
        respond(status.self, ticket,
                make_rejection(
                    unsent ? "no leader is currently elected"
                           : fmt::format("the membership change was not committed within {} s "
                                         "because a majority of the members is not responding. "
                                         "It may still be committed; check raft_cluster",
                                         options_.deadline_ms / 1000)),
                status.self);
    }
}

/// Delivers a response to the member `to`, or to the local client if `to` is this node. `by` is the
/// member that produced the response.
void MembershipService::respond(uint64_t to, uint64_t ticket, MemberAnswer response, uint64_t by) {
    const uint64_t self = port_.current().self;
    if (to != self) {
        port_.send_response(to, encode_answer(ticket, response));
        return;
    }
    const auto found = pending_.find(ticket);
    if (found == pending_.end()) {
        return;
    }
    if (response.kind == MemberAnswer::elsewhere && !stopped_) {
        if (by != found->second.sent_to) {
            return;  // The request has already been sent to another leader.
        }
        found->second.sent_to = 0;
        found->second.request.repeated = true;
        found->second.send_at_ms = 0;
        next_deadline_ms_ = 0;
        return;
    }
    const Done done = std::move(found->second.done);
    pending_.erase(found);
    done(std::move(response));
}

// --- On the leader

void MembershipService::respond_to_front(MemberAnswer reply) {
    const Queued front = std::move(queue_.front());
    queue_.pop_front();
    proposed_.reset();
    respond(front.from, front.ticket, std::move(reply), port_.current().self);
}

bool MembershipService::propose(Change change, uint64_t now_ms) {
    const auto taken = port_.change(std::move(change.configuration));
    if (taken) {
        proposed_ = {.index = port_.current().configuration_index,
                     .response = std::move(change.answer)};
        return true;
    }
    if (taken.error() == raft::StepError::bad_change) {
        respond_to_front(make_rejection(
            "the membership change is not allowed: only one voter can change at a time, "
            "and raft IDs cannot be reused"));
        return true;
    }
    retry_at(now_ms + options_.retry_ms);
    return false;
}

/// Advances the request at the front of the queue. Returns false if it must wait.
bool MembershipService::serve_front(const ordering::Status& status, uint64_t now_ms) {
    Queued& front = queue_.front();
    if (proposed_) {
        if (status.commit_index < proposed_->index) {
            return false;  // run() is called again after the commit.
        }
        respond_to_front(proposed_->response);
        return true;
    }
    if (now_ms >= front.deadline_ms) {
        respond_to_front(make_rejection(
            "the membership request timed out on the leader; check raft_cluster and try again"));
        return true;
    }
    retry_at(front.deadline_ms);
    // Plan only on a committed configuration, after this leader has committed an entry in its term.
    if (status.configuration_index > status.commit_index ||
        status.commit_term != status.leadership.term) {
        retry_at(now_ms + options_.retry_ms);
        return false;
    }
    if (front.front_since_ms == 0) {
        front.front_since_ms = now_ms;
    }
    // To judge a report that a member has failed, wait for a full peer timeout. Responses from
    // before the report do not show that the member is alive, and a brief silence does not show
    // that it has failed.
    const bool reports_failure = ends_a_member(front.request, status.configuration);
    if (reports_failure && now_ms < front.front_since_ms + options_.peer_timeout_ms) {
        retry_at(front.front_since_ms + options_.peer_timeout_ms);
        return false;
    }
    const uint64_t since_ms =
        reports_failure ? now_ms - options_.peer_timeout_ms : front.front_since_ms + 1;
    MemberPlan planned = plan(
        front.request, status,
        {.self = status.self, .alive_since_ms = since_ms, .complete = port_.complete_members()});
    if (auto* nothing = std::get_if<NothingToDo>(&planned)) {
        const uint64_t wait_ms = nothing->hope == NothingToDo::none      ? 0
                                 : nothing->hope == NothingToDo::answers ? options_.peer_timeout_ms
                                 : nothing->hope == NothingToDo::silence
                                     ? options_.failure_report_timeout_ms
                                     : options_.peer_status_timeout_ms;
        if (now_ms < front.front_since_ms + wait_ms) {
            retry_at(now_ms + options_.retry_ms);
            return false;
        }
        respond_to_front(std::move(nothing->answer));
        return true;
    }
    if (auto* change = std::get_if<Change>(&planned)) {
        return propose(std::move(*change), now_ms);
    }
    // After the transfer this node no longer leads, and serve() redirects the request.
    static_cast<void>(port_.transfer(std::get<HandOver>(planned).to).has_value());
    retry_at(now_ms + options_.retry_ms);
    return false;
}

void MembershipService::serve(uint64_t now_ms) {
    for (;;) {
        const ordering::Status& status = port_.current();
        if (!status.leads()) {
            while (!queue_.empty()) {
                respond_to_front({.kind = MemberAnswer::elsewhere, .raft_id = 0, .text = {}});
            }
            return;
        }
        if (queue_.empty() || !serve_front(status, now_ms)) {
            return;
        }
    }
}

/// Proposes the autopilot's next change, if it has one.
void MembershipService::apply_autopilot(const ordering::Status& status, uint64_t now_ms) {
    if (status.configuration_index > status.commit_index ||
        status.commit_term != status.leadership.term) {
        return;  // Try again at the next poll.
    }
    MemberPlan planned = autopilot_.next_plan(status, port_.complete_members(), now_ms);
    if (const auto* hand_over = std::get_if<HandOver>(&planned)) {
        static_cast<void>(port_.transfer(hand_over->to).has_value());
    } else if (auto* change = std::get_if<Change>(&planned)) {
        if (port_.change(std::move(change->configuration))) {
            autopilot_.done(port_.current(), now_ms);
        }
    }
}

void MembershipService::poll_autopilot(uint64_t now_ms) {
    if (now_ms >= autopilot_.next_poll_ms()) {
        const ordering::Status& status = port_.current();
        autopilot_.observe(status, port_.peer_observations(), now_ms);
        if (status.leads() && queue_.empty()) {
            apply_autopilot(status, now_ms);
        }
        port_.publish(autopilot_.report(now_ms));
    }
    retry_at(autopilot_.next_poll_ms());
}

void MembershipService::run(uint64_t now_ms) {
    next_deadline_ms_ = UINT64_MAX;
    send_pending(port_.current(), now_ms);
    serve(now_ms);
    poll_autopilot(now_ms);
}

void MembershipService::stop() {
    stopped_ = true;
    while (!queue_.empty()) {
        respond_to_front({.kind = MemberAnswer::elsewhere, .raft_id = 0, .text = {}});
    }
    while (!pending_.empty()) {
        const uint64_t self = port_.current().self;
        respond(self, pending_.begin()->first, make_rejection("the node is shutting down"), self);
    }
}

}  // namespace otento::consensus
