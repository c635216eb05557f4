#include <server/rpc/events/block_waits.hpp>

#include <common/base/clock.hpp>

#include <algorithm>
#include <iterator>

namespace otento::rpc {

bool BlockWaits::add(uint64_t number, uint64_t deadline_ns, Done done) {
    const bool added = waiting_.with([&](std::vector<Waiter>& all) {
        if (all.size() == WAITING_MAX) {
            return false;
        }
        all.push_back({.number = number, .deadline_ns = deadline_ns, .done = std::move(done)});
        return true;
    });
    wake_();  // The block may have arrived before the waiter was added.
    return added;
}

std::chrono::milliseconds BlockWaits::announce(bool finishing) {
    constexpr std::chrono::milliseconds NEVER = std::chrono::hours(1);
    if (waiting_.with([](const auto& all) { return all.empty(); })) {
        return NEVER;
    }
    const uint64_t head = backend_.view()->head_number();
    const uint64_t now_ns = clock_.monotonic_ns();
    std::vector<Waiter> due;
    const uint64_t next_ns = waiting_.with([&](std::vector<Waiter>& all) {
        const auto waits = [&](const Waiter& one) {
            return !finishing && head < one.number && now_ns < one.deadline_ns;
        };
        const auto first = std::ranges::partition(all, waits).begin();
        std::move(first, all.end(), std::back_inserter(due));
        all.erase(first, all.end());
        const auto soonest = std::ranges::min_element(all, {}, &Waiter::deadline_ns);
        return soonest == all.end() ? UINT64_MAX : soonest->deadline_ns;
    });
    for (const Waiter& one : due) {
        one.done(head);
    }
    return next_ns == UINT64_MAX ? NEVER
                                 : std::chrono::milliseconds((next_ns - now_ns) / NS_PER_MS + 1);
}

}  // namespace otento::rpc
