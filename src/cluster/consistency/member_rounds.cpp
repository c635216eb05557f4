#include <cluster/consistency/member_rounds.hpp>

#include <algorithm>

namespace otento::consistency {
namespace {

// The rounds in progress are limited, because their responses share each member's send queue with
// the Raft messages. At most two rounds with a large response run at once.
constexpr size_t RUNNING_COST_MAX = 160;
constexpr size_t LARGE_COST = 64;

size_t cost_of(const Request& request) {
    const Query& query = request.query;
    return query.whole_pool || !query.transactions_of.empty()
               ? LARGE_COST
               : std::min(LARGE_COST, 1 + query.hashes.size() + query.filters.size());
}

bool lists(const std::vector<MemberId>& members, MemberId member) {
    return std::ranges::find(members, member) != members.end();
}

}  // namespace

void MemberRounds::start(Request request, MemberId only, Done done) {
    queued_.push_back({.request = std::move(request), .only = only, .done = std::move(done)});
}

std::vector<MemberId> MemberRounds::absent_among(const std::vector<Member>& others) const {
    std::vector<MemberId> out;
    for (const Member& member : others) {
        if (!member.responds || slow_.contains(member.id)) {
            out.push_back(member.id);
        }
    }
    return out;
}

/// Sends the round's request under a new ID. Slow members get it too, but are not awaited.
void MemberRounds::begin(Round round, const std::vector<Member>& others) {
    const auto is_asked = [only = round.only](MemberId id) { return only == 0 || only == id; };
    round.request.id = next_id_++;
    round.request.absent = absent_among(others);
    round.started_ns = clock_.monotonic_ns();
    round.resend_ns = round.started_ns + SLOW_NS;
    round.awaited.clear();
    const auto frame = std::make_shared<const Bytes>(encode_frame(round.request));
    for (const Member& member : others) {
        if (member.responds && is_asked(member.id)) {
            port_.send(member.id, frame);
            if (!slow_.contains(member.id)) {
                round.awaited.insert(member.id);
            }
        }
    }
    running_cost_ += cost_of(round.request);
    Round& added = running_.emplace(round.request.id, std::move(round)).first->second;
    if (is_asked(self_)) {
        added.awaited.insert(self_);
        ask_self_(added.request);
    }
}

void MemberRounds::on_response(MemberId from, Response response) {
    const auto found = running_.find(response.id);
    if (found != running_.end() && found->second.awaited.erase(from) != 0) {
        found->second.responses.push_back(std::move(response));
    }
}

/// Marks the members that an overdue round has waited for long enough as slow.
void MemberRounds::note_slow(const Round& round, const std::vector<Member>& others) {
    const bool gives_up = clock_.monotonic_ns() >= round.started_ns + GIVE_UP_NS;
    const bool misses_one =
        round.only == 0 && round.awaited.size() == 1 && absent_among(others).empty();
    for (const MemberId member : round.awaited) {
        if (member != self_ && (gives_up || misses_one)) {
            slow_.insert(member);
        }
    }
}

void MemberRounds::resend(Round& round) {
    // The pause doubles, so that a member that is busy with a large response is not flooded.
    const uint64_t now_ns = clock_.monotonic_ns();
    round.resend_ns = now_ns + std::max(SLOW_NS, now_ns - round.started_ns);
    if (now_ns < round.started_ns + GIVE_UP_NS) {
        round.resend_ns = std::min(round.resend_ns, round.started_ns + GIVE_UP_NS);
    }
    const auto frame = std::make_shared<const Bytes>(encode_frame(round.request));
    for (const MemberId member : round.awaited) {
        if (member != self_) {
            port_.send(member, frame);
        }
    }
}

/// Starts, repeats and completes rounds. Returns true if another pass may find more to do.
bool MemberRounds::advance(const std::vector<Member>& others) {
    while (!queued_.empty() &&
           running_cost_ + cost_of(queued_.front().request) <= RUNNING_COST_MAX) {
        Round round = std::move(queued_.front());
        queued_.pop_front();
        begin(std::move(round), others);
    }
    const uint64_t now_ns = clock_.monotonic_ns();
    for (auto& [id, round] : running_) {
        if (!round.awaited.empty() && now_ns >= round.resend_ns) {
            note_slow(round, others);
            resend(round);
        }
    }
    const std::vector<MemberId> absent = absent_among(others);
    const auto is_lost = [&](MemberId id) {
        return id != self_ &&
               (lists(absent, id) || std::ranges::find(others, id, &Member::id) == others.end());
    };
    std::vector<Round> ended;
    for (auto at = running_.begin(); at != running_.end();) {
        Round& round = at->second;
        // A round that reads the pools starts again, to ask for the lost member's backup copies.
        const bool repeats =
            std::erase_if(round.awaited, is_lost) != 0 && round.request.query.reads_pool();
        if (!repeats && !round.awaited.empty()) {
            ++at;
            continue;
        }
        running_cost_ -= cost_of(round.request);
        if (repeats) {
            queued_.push_front(std::move(round));
        } else {
            ended.push_back(std::move(round));
        }
        at = running_.erase(at);
    }
    for (Round& round : ended) {
        round.done(std::move(round.responses));
    }
    return !queued_.empty() && running_cost_ + cost_of(queued_.front().request) <= RUNNING_COST_MAX;
}

void MemberRounds::run() {
    if (queued_.empty() && running_.empty()) {
        return;
    }
    const std::vector<Member> others = port_.others();
    while (advance(others)) {
    }
}

uint64_t MemberRounds::next_deadline_ns() const noexcept {
    uint64_t out = UINT64_MAX;
    for (const auto& [id, round] : running_) {
        out = std::min(out, round.resend_ns);
    }
    return out;
}

void MemberRounds::stop() {
    while (!running_.empty() || !queued_.empty()) {  // A callback may queue another round.
        for (auto& [id, round] : std::exchange(running_, {})) {
            round.done(std::move(round.responses));
        }
        for (const Round& round : std::exchange(queued_, {})) {
            round.done({});
        }
    }
    running_cost_ = 0;
}

}  // namespace otento::consistency
