// Leadership transfer: Raft dissertation 3.10. And who had better not lead.
//
// A leader that its driver calls unfit hands over: it takes no more entries and asks those who have
// its whole log, in turn. An unfit voter does not listen, and leaves elections to the others for as
// long as one of them can be expected to win. When nobody has taken over after an election timeout,
// the leader goes on for want of a better one, and goes on asking; or, where nobody has its log, it
// steps down, so that the others elect one of themselves.
#include <cluster/raft/engine.hpp>

namespace otento::raft {
namespace {

/// Election timeouts without any leader after which everyone who is fit has had its chance.
constexpr uint64_t PATIENCE_TIMEOUTS = 5;

}  // namespace

NodeId Raft::Impl::best_successor() const noexcept {
    NodeId best = 0;
    Index best_match = 0;
    for (const auto& [id, peer] : peers_) {
        const bool candidate = configuration().is_voter(id) && recently_active(peer);
        if (candidate && (best == 0 || peer.match_index > best_match)) {
            best = id;
            best_match = peer.match_index;
        }
    }
    return best;
}

/// Returns the voter for a transfer that names none. A voter that is not eligible for leadership
/// ignores the transfer, so after a failed one the leader tries each responding voter in turn.
NodeId Raft::Impl::untried_successor() const noexcept {
    if (transferred_to_ == 0) {
        return best_successor();
    }
    for (const NodeId after : {transferred_to_, NodeId{0}}) {
        for (auto at = peers_.upper_bound(after); at != peers_.end(); ++at) {
            if (configuration().is_voter(at->first) && recently_active(at->second)) {
                return at->first;
            }
        }
    }
    return 0;
}

Outcome Raft::Impl::on(TransferLeadership& event) {
    if (role_ != Role::leader) {
        return Err(StepError::not_leader);
    }
    if (event.to == 0 && transfer_) {
        return {};
    }
    const NodeId to = event.to != 0 ? event.to : untried_successor();
    if (to == 0 || !configuration().is_voter(to)) {
        return Err(StepError::unknown_member);
    }
    if (to == options_.id) {
        return {};
    }
    if (transfer_) {
        return transfer_->to == to ? Outcome{} : Outcome{Err(StepError::transferring)};
    }
    transferred_to_ = to;
    // 1. "The prior leader stops accepting new client requests."
    transfer_ = Transfer{.to = to, .deadline_ms = now_ms_ + options_.election_timeout_max_ms};
    continue_transfer();
    return {};
}

/// 2. "The prior leader fully updates the target server's log to match its own." 3. "The prior
/// leader sends a TimeoutNow request to the target server"; again at every heartbeat, since it may
/// get lost.
void Raft::Impl::continue_transfer() {
    if (!transfer_) {
        return;
    }
    const auto found = peers_.find(transfer_->to);
    if (found == peers_.end() || !configuration().is_voter(transfer_->to)) {
        transfer_.reset();
        return;
    }
    if (found->second.match_index == log_.last()) {
        send(transfer_->to, TimeoutNow{.term = term_});
    }
}

Outcome Raft::Impl::receive(NodeId from, TimeoutNow& message) {
    if (message.term < term_) {
        return {};
    }
    if (contradicts_leader(from, message.term)) {
        return Err(StepError::malformed_message);
    }
    if (message.term > term_) {
        become_follower(message.term, 0);
    }
    if (role_ == Role::follower && may_stand()) {
        start_election(true);
    }
    return {};
}

// --- Fitness

Outcome Raft::Impl::on(Fitness& event) {
    if (event.fit == fit_) {
        return {};
    }
    fit_ = event.fit;
    leads_for_want_ = false;
    offered_to_ = 0;
    leave_at_ms_ = now_ms_ + options_.election_timeout_max_ms;
    if (transfer_ && transfer_->since_unfit) {
        transfer_.reset();
    }
    leave_if_unfit();
    continue_transfer();
    return {};
}

/// An only voter has nobody to leave anything to.
bool Raft::Impl::others_vote() const noexcept {
    return configuration().voters() > (is_voter() ? 1U : 0U);
}

/// Nobody else may have the newest log, or all may be unfit: in the end an unfit voter stands, too.
bool Raft::Impl::leaves_to_others() const noexcept {
    const uint64_t patience =
        PATIENCE_TIMEOUTS * (options_.election_timeout_max_ms + allowance_ms());
    return !fit_ && others_vote() &&
           (now_ms_ - leader_heard_ms_ < patience || mutated(Mutation::unfit_never_stands));
}

/// Decides who is asked next; called before every heartbeat.
void Raft::Impl::leave_if_unfit() {
    if (fit_ || role_ != Role::leader || !others_vote() || mutated(Mutation::unfit_keeps_office)) {
        return;
    }
    const NodeId next = next_successor();
    if (next != 0) {
        offered_to_ = next;
    }
    if (!leads_for_want_ && now_ms_ >= leave_at_ms_) {
        if (offered_to_ == 0) {
            become_follower(term_, 0);
            return;
        }
        leads_for_want_ = true;
    }
    if (leads_for_want_) {
        if (next != 0) {
            send(next, TimeoutNow{.term = term_});
        }
        return;
    }
    const NodeId to = next != 0 ? next : best_successor();
    if (to != 0 && (!transfer_ || transfer_->since_unfit)) {
        transfer_ = Transfer{.to = to, .deadline_ms = leave_at_ms_, .since_unfit = true};
    }
}

/// Behind the last one that was asked, a voter that has our whole log and so can win; 0: nobody.
NodeId Raft::Impl::next_successor() const noexcept {
    for (const NodeId after : {offered_to_, NodeId{0}}) {
        for (auto at = peers_.upper_bound(after); at != peers_.end(); ++at) {
            const auto& [id, peer] = *at;
            if (configuration().is_voter(id) && recently_active(peer) &&
                peer.match_index == log_.last()) {
                return id;
            }
        }
    }
    return 0;
}

}  // namespace otento::raft
