#include <cluster/consistency/read_lease.hpp>

#include <algorithm>

namespace otento::consistency {
namespace {

/// The holder ends its lease this much early, because the members' clocks run at different rates.
constexpr uint64_t DRIFT_MARGIN_NS = LEASE_NS / 10;
constexpr size_t CATCH_UPS_MAX = 8;

}  // namespace

void ReadLease::raise_floor(uint64_t head) noexcept {
    for (uint64_t now = floor_; now < head && !floor_.compare_exchange_weak(now, head);) {
    }
}

void ReadLease::wait(Done done) {
    waiters_.push_back(
        {.arrived_ns = clock_.monotonic_ns(), .floor = floor_, .done = std::move(done)});
}

bool ReadLease::covers(uint64_t start_ns, const Waiter& waiter, uint64_t head) const {
    return start_ns > waiter.arrived_ns ||
           (start_ns + lease_ns_ > waiter.arrived_ns && head >= waiter.floor);
}

void ReadLease::renew() {
    if (running_.empty() && lease_ns_ != 0 &&
        clock_.monotonic_ns() + lease_ns_ / 2 >= expires_ns_) {
        start_catch_up();
    }
}

void ReadLease::start_catch_up() {
    // The time is rounded up, so that the catch-up counts as later than every waiting request.
    const uint64_t start_ns = clock_.monotonic_ns() + 1;
    running_.insert(start_ns);
    port_.catch_up([this, start_ns](bool succeeded) { finish_catch_up(start_ns, succeeded); });
}

void ReadLease::finish_catch_up(uint64_t start_ns, bool succeeded) {
    running_.erase(running_.find(start_ns));
    std::optional<uint64_t>& latest_ns = succeeded ? succeeded_ns_ : failed_ns_;
    latest_ns = std::max(latest_ns.value_or(0), start_ns);
    if (succeeded) {
        const bool all_announce = std::ranges::all_of(port_.others(), [](const Member& member) {
            return member.announces || !member.connected;
        });
        lease_ns_ = all_announce ? LEASE_NS - DRIFT_MARGIN_NS : 0;
        expires_ns_ = all_announce ? *latest_ns + lease_ns_ : 0;
    }
}

void ReadLease::run() {
    if (waiters_.empty()) {
        return;
    }
    const uint64_t now_ns = clock_.monotonic_ns();
    const uint64_t head = port_.head().number;
    while (!waiters_.empty()) {
        const Waiter& first = waiters_.front();
        const bool is_fresh = succeeded_ns_ && covers(*succeeded_ns_, first, head);
        const bool has_failed =
            failed_ns_.value_or(0) > first.arrived_ns || now_ns >= first.arrived_ns + WAIT_MAX_NS;
        if (!is_fresh && !has_failed) {
            break;  // Later requests need at least as much.
        }
        const Done done = std::move(waiters_.front().done);
        waiters_.pop_front();
        done(is_fresh);
    }
    if (!waiters_.empty() && running_.size() < CATCH_UPS_MAX &&
        (running_.empty() || !covers(*running_.rbegin(), waiters_.back(), head))) {
        start_catch_up();
    }
}

uint64_t ReadLease::next_deadline_ns() const noexcept {
    return waiters_.empty() ? UINT64_MAX : waiters_.front().arrived_ns + WAIT_MAX_NS;
}

void ReadLease::stop() {
    expires_ns_ = 0;
    for (const Waiter& waiter : std::exchange(waiters_, {})) {
        waiter.done(false);
    }
}

}  // namespace otento::consistency
