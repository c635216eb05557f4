#include <cluster/health/agreed_clock.hpp>

#include <common/base/clock.hpp>

#include <algorithm>

namespace otento::health {
namespace {

constexpr int64_t FAR_MS = int64_t{1} << 50;  // A peer may say anything: no sum overflows.
/// Without being set, two good clocks come apart by a few seconds a day.
constexpr int64_t FORGET_MS = 86'400'000;

}  // namespace

void AgreedClock::set_members(const std::vector<uint64_t>& raft_ids) {
    state_.with([&](State& state) {
        state.members = std::max<size_t>(1, raft_ids.size());
        std::erase_if(state.others, [&](const auto& entry) {
            return std::ranges::find(raft_ids, entry.first) == raft_ids.end();
        });
    });
}

void AgreedClock::hear(uint64_t raft_id, uint64_t unix_ms) {
    const int64_t now = monotonic_ms();
    const int64_t said =
        static_cast<int64_t>(std::min(unix_ms, static_cast<uint64_t>(FAR_MS))) - now;
    state_.with([&](State& state) {
        const auto [found, first] = state.others.try_emplace(raft_id);
        Reading& reading = found->second;
        if (first) {
            reading.recent.fill(said);
        }
        std::ranges::rotate(reading.recent, reading.recent.begin() + 1);
        reading.recent.back() = said;
        reading.heard_ms = static_cast<uint64_t>(now);
    });
}

std::optional<AgreedClock::Middle> AgreedClock::middle() const {
    const int64_t now = monotonic_ms();
    Middle out;
    out.own = static_cast<int64_t>(own_.unix_ns() / NS_PER_MS) - now;
    std::vector<int64_t> known{out.own};
    const size_t majority = state_.with([&](const State& state) {
        for (const auto& [id, reading] : state.others) {
            if (now - static_cast<int64_t>(reading.heard_ms) < FORGET_MS) {
                known.push_back(*std::ranges::max_element(reading.recent));
            }
        }
        return state.members / 2 + 1;
    });
    if (known.size() < majority) {
        return std::nullopt;
    }
    std::ranges::sort(known);
    out.high = known[majority - 1];
    out.low = known[known.size() - majority];
    return out;
}

int64_t AgreedClock::wrong_by_ms() const {
    const auto agreed = middle();
    if (agreed && agreed->own > agreed->high + BOUND_MS) {
        return agreed->own - agreed->high;
    }
    if (agreed && agreed->own < agreed->low - BOUND_MS) {
        return agreed->own - agreed->low;
    }
    return 0;
}

uint64_t AgreedClock::unix_ns() const noexcept {
    const uint64_t own = own_.unix_ns();
    const int64_t wrong_by = wrong_by_ms();
    return own - static_cast<uint64_t>(wrong_by) * NS_PER_MS;
}

uint64_t AgreedClock::latest_block_ns() const {
    const auto agreed = middle();
    return agreed ? static_cast<uint64_t>(monotonic_ms() + agreed->high + BOUND_MS) * NS_PER_MS
                  : UINT64_MAX;
}

}  // namespace otento::health
