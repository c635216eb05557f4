#include <cluster/consistency/head_announcer.hpp>

#include <algorithm>

namespace otento::consistency {

void HeadAnnouncer::wait(uint64_t head, std::function<void()> done) {
    if (head <= announced_) {
        done();
    } else {
        waiters_.emplace(head, std::move(done));
    }
}

void HeadAnnouncer::on_known(MemberId member, uint64_t head) {
    uint64_t& known = known_[member];
    known = std::max(known, head);
}

void HeadAnnouncer::run() {
    if (waiters_.empty()) {
        return;
    }
    const uint64_t now_ns = clock_.monotonic_ns();
    const uint64_t wanted = waiters_.rbegin()->first;
    std::shared_ptr<const Bytes> notice;
    if (wanted > sent_) {
        sent_ = wanted;
        deadlines_ns_.emplace(wanted, now_ns + LEASE_NS);
        notice = std::make_shared<const Bytes>(encode_frame(HeadNotice{.head = wanted}));
    }
    uint64_t known_by_all = sent_;
    for (const Member& member : port_.others()) {
        if (member.connected && !member.announces) {
            continue;  // It holds no lease. A disconnected member may, so it is waited for.
        }
        const uint64_t known = known_[member.id];
        known_by_all = std::min(known_by_all, known);
        if (notice && member.connected && known < wanted) {
            port_.send(member.id, notice);
        }
    }
    uint64_t announced = std::max(announced_.load(), known_by_all);
    for (auto at = deadlines_ns_.begin();
         at != deadlines_ns_.end() && (at->first <= announced || at->second <= now_ns);
         at = deadlines_ns_.erase(at)) {
        announced = std::max(announced, at->first);
    }
    announced_ = announced;
    while (!waiters_.empty() && waiters_.begin()->first <= announced) {
        waiters_.extract(waiters_.begin()).mapped()();
    }
}

uint64_t HeadAnnouncer::next_deadline_ns() const noexcept {
    return waiters_.empty() || deadlines_ns_.empty() ? UINT64_MAX : deadlines_ns_.begin()->second;
}

void HeadAnnouncer::stop() {
    for (const auto& [head, done] : std::exchange(waiters_, {})) {
        done();
    }
}

}  // namespace otento::consistency
