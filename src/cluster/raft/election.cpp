// Elections: Raft 5.2 and 5.4.1, PreVote (dissertation 9.6), leader stickiness (4.2.3).
#include <cluster/raft/engine.hpp>

namespace otento::raft {

uint64_t Raft::Impl::allowance_ms() const noexcept {
    return silences_.allowance_ms(options_.election_timeout_min_ms,
                                  2 * options_.election_timeout_max_ms);
}

void Raft::Impl::reset_election_timer() {
    election_deadline_ms_ =
        now_ms_ + allowance_ms() +
        random_.between(options_.election_timeout_min_ms, options_.election_timeout_max_ms);
}

/// The others are told at about the same time: one after the other stands, by their ids, so that
/// they do not part the votes. A pre-vote that comes too early for somebody is asked for again
/// soon.
Outcome Raft::Impl::on(PeerLost& event) {
    constexpr uint32_t HURRIED_ROUNDS = 4;
    if (role_ != Role::follower || leader_ == 0 || event.id != leader_) {
        return {};
    }
    leader_lost_ = true;
    hurried_rounds_ = HURRIED_ROUNDS;
    uint64_t before = 0;
    for (const Member& member : configuration().members) {
        before += member.voter && member.id != leader_ && member.id < options_.id ? 1 : 0;
    }
    const uint64_t soon = now_ms_ + hurry_ms() / 6 + before * hurry_ms();
    election_deadline_ms_ = std::min(election_deadline_ms_, soon);
    return {};
}

/// A server that its own newest configuration does not count still stands while that configuration
/// is uncommitted: its log may be the only one that can win (dissertation 4.2.2). One that is
/// outside for good never stands. A distrusted one may: those who can be relied on decide.
bool Raft::Impl::may_stand() const noexcept {
    return !leaves_to_others() && configuration().voters() > 0 &&
           configurations_.may_be_voter(options_.id, commit_index_);
}

/// "If a server receives a RequestVote request within the minimum election timeout of hearing from
/// a current leader, it does not update its term or grant its vote" (4.2.3). A leader hears itself:
/// it steps down by itself when a majority no longer does.
bool Raft::Impl::hears_leader() const noexcept {
    return role_ == Role::leader ||
           (leader_ != 0 && !leader_lost_ &&
            now_ms_ - leader_heard_ms_ < options_.election_timeout_min_ms + allowance_ms());
}

/// Raft 5.4.1: the later last term wins, then the longer log.
bool Raft::Impl::up_to_date(Index last_log_index, Term last_log_term) const noexcept {
    if (mutated(Mutation::ignore_log_up_to_date_check)) {
        return true;
    }
    return last_log_term != log_.last_term() ? last_log_term > log_.last_term()
                                             : last_log_index >= log_.last();
}

/// Whether a log that ends so has all that is known to be committed here.
bool Raft::Impl::covers_commit(Index last_log_index, Term last_log_term) const noexcept {
    const Term committed = log_.term_at(commit_index_);
    return last_log_term > committed ||
           (last_log_term == committed && last_log_index >= commit_index_);
}

/// Deliberately not asked: whether the candidate or we are voters in our configuration. "Servers
/// accept RequestVote requests irrespective of their own configuration" (4.1).
Raft::Impl::Vote Raft::Impl::vote_for(NodeId from, const RequestVote& message) const noexcept {
    if (mutated(Mutation::non_voter_refuses_votes) && !is_voter()) {
        return Vote::refused;
    }
    const bool complete = up_to_date(message.last_log_index, message.last_log_term);
    // What only a learner has was never committed, unless it knows so.
    const bool will_do =
        !is_voter() && covers_commit(message.last_log_index, message.last_log_term);
    if (!complete && !will_do) {
        return Vote::refused;
    }
    const bool free =
        voted_for_ == 0 || voted_for_ == from || mutated(Mutation::vote_twice_in_term);
    const bool may = message.pre_vote
                         ? message.term > term_ && !hears_leader()
                         : message.term == term_ && free && (leader_ == 0 || voted_for_ == from);
    if (!may) {
        return Vote::refused;
    }
    const bool reliable = !distrusted() || mutated(Mutation::vote_while_distrusted);
    return !complete ? Vote::as_learner : reliable ? Vote::granted : Vote::if_all_do;
}

Outcome Raft::Impl::receive(NodeId from, RequestVote& message) {
    const bool sticky = hears_leader() && !message.disrupt_leader;
    if (!message.pre_vote && message.term > term_ && !sticky) {
        become_follower(message.term, 0);
    }
    const Vote vote = vote_for(from, message);
    if (vote != Vote::refused && !message.pre_vote) {
        voted_for_ = from;
        reset_election_timer();
    }
    // The real term, also in a refused pre-vote: an asker that is behind must learn of it or could
    // ask in vain for ever.
    const bool hide = mutated(Mutation::pre_vote_hides_term) && message.pre_vote;
    send(from, RequestVoteReply{.pre_vote = message.pre_vote,
                                .granted = vote != Vote::refused,
                                .conditional = vote == Vote::if_all_do,
                                .as_learner = vote == Vote::as_learner,
                                .term = hide ? std::min(term_, message.term - 1) : term_,
                                .request_term = message.term});
    return {};
}

Outcome Raft::Impl::receive(NodeId from, RequestVoteReply& message) {
    if (message.term > term_) {
        become_follower(message.term, 0);
        return {};
    }
    const bool for_pre_vote =
        role_ == Role::pre_candidate && message.pre_vote && message.request_term == term_ + 1;
    const bool for_vote = role_ == Role::candidate && !message.pre_vote &&
                          message.request_term == term_ && message.term == term_;
    if (for_pre_vote || for_vote) {
        answered_.insert(from);
    }
    if (message.granted && (for_pre_vote || for_vote)) {
        condition_heard_ = condition_heard_ || message.conditional;
        count_vote(from, message.as_learner    ? Vote::as_learner
                         : message.conditional ? Vote::if_all_do
                                               : Vote::granted);
    }
    return {};
}

void Raft::Impl::adopt_term(Term term) {
    if (term <= term_) {
        return;
    }
    term_ = term;
    voted_for_ = 0;
    leader_ = 0;
    // What we know of the old term's leader says nothing about the next one's log.
    verified_ = 0;
    recall_until_ = 0;
    accepted_request_ = 0;
}

void Raft::Impl::become_follower(Term term, NodeId leader) {
    if (role_ == Role::leader) {
        resign();
    }
    adopt_term(term);
    role_ = Role::follower;
    leader_ = leader;
    votes_.clear();
    if (leader != 0) {
        condition_heard_ = false;
        awaited_.clear();
    }
}

void Raft::Impl::start_pre_vote() {
    note_absent();
    role_ = Role::pre_candidate;
    leader_ = 0;
    votes_.clear();
    answered_.clear();
    reset_election_timer();
    if (hurried_rounds_ > 0) {
        --hurried_rounds_;
        election_deadline_ms_ = now_ms_ + random_.between(hurry_ms(), 2 * hurry_ms());
    }
    request_votes({.pre_vote = true, .term = term_ + 1});
    count_vote(options_.id, own_vote());
}

bool Raft::Impl::is_gone(NodeId id) const noexcept {
    return std::ranges::find(options_.gone, id) != options_.gone.end();
}

/// A round has ended without a leader: for whose word it was in vain, if it takes everybody's.
void Raft::Impl::note_absent() {
    awaited_.clear();
    if (role_ != Role::pre_candidate || !needs_everybody()) {
        return;
    }
    for (const Member& member : configuration().members) {
        if (member.id != options_.id && !answered_.contains(member.id) && !is_gone(member.id)) {
            awaited_.push_back(member.id);
        }
    }
}

/// `disrupt_leader` belongs to this election alone; the next one is preceded by a pre-vote again.
void Raft::Impl::start_election(bool disrupt_leader) {
    // Raft 5.2: "a follower increments its current term", also where it is the only voter.
    if (!mutated(Mutation::elect_without_new_term) || configuration().voters() > 1) {
        adopt_term(term_ + 1);
    }
    role_ = Role::candidate;
    leader_ = 0;
    voted_for_ = options_.id;
    votes_.clear();
    answered_.clear();
    reset_election_timer();
    request_votes({.disrupt_leader = disrupt_leader, .term = term_});
    count_vote(options_.id, own_vote());
}

void Raft::Impl::request_votes(const RequestVote& request) {
    RequestVote filled = request;
    filled.last_log_index = log_.last();
    filled.last_log_term = log_.last_term();
    for (const Member& member : configuration().members) {
        if (member.id != options_.id && (member.voter || needs_everybody())) {
            send(member.id, filled);
        }
    }
}

Raft::Impl::Vote Raft::Impl::own_vote() const noexcept {
    return distrusted() ? Vote::if_all_do : Vote::granted;
}

void Raft::Impl::count_vote(NodeId voter, Vote vote) {
    votes_.insert_or_assign(voter, vote);
    if (!won()) {
        return;
    }
    if (role_ == Role::pre_candidate) {
        start_election(false);
    } else {
        become_leader();
    }
}

/// With the votes of a majority that can be relied on. Or with everybody's, learners included: then
/// the candidate's log is the most complete one there is, whatever anybody has forgotten.
bool Raft::Impl::won() const noexcept {
    size_t given = 0;
    size_t unconditional = 0;
    bool everybody = true;
    for (const Member& member : configuration().members) {
        const auto vote = votes_.find(member.id);
        if (vote == votes_.end() || (member.voter && vote->second == Vote::as_learner)) {
            everybody = everybody && is_gone(member.id);
        } else if (member.voter) {
            ++given;
            unconditional += vote->second == Vote::granted ? 1 : 0;
        }
    }
    const size_t half = configuration().voters() / 2;
    return unconditional > half || (everybody && given > half);
}

void Raft::Impl::become_leader() {
    ASSERT(role_ == Role::candidate);
    ASSERT(peers_.empty());
    role_ = Role::leader;
    leader_ = options_.id;
    votes_.clear();
    condition_heard_ = false;
    awaited_.clear();
    sync_peers();
    // A no-op at once: only entries of this term can be counted (Raft 5.4.2), and what was
    // committed before is known only when one of them is (Raft 8).
    term_start_ = log_.last() + 1;
    if (!mutated(Mutation::skip_noop)) {
        append_entry(
            {.index = log_.last() + 1, .term = term_, .type = EntryType::noop, .payload = nullptr});
    }
    heartbeat_deadline_ms_ = now_ms_ + options_.heartbeat_ms;
    majority_heard_ms_ = now_ms_;
    leads_for_want_ = !fit_;
    offered_to_ = 0;
    transferred_to_ = 0;
    replicate_to_all();
}

void Raft::Impl::resign() {
    role_ = Role::follower;
    leader_ = 0;
    leader_heard_ms_ = now_ms_;
    peers_.clear();
    transfer_.reset();
    fail_reads();
    reset_election_timer();
}

}  // namespace otento::raft
