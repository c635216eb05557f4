#include <cluster/health/agreed_clock.hpp>

#include <common/base/clock.hpp>

#include <algorithm>

namespace otento::health {
namespace {

// Caps the time that a peer reports, so that no sum overflows.
constexpr int64_t UNIX_MS_MAX = int64_t{1} << 50;
/// How long a clock reading counts. Two unsynchronized clocks drift apart by a few seconds a day.
constexpr int64_t READING_LIFETIME_MS = 86'400'000;

}  // namespace

void AgreedClock::set_members(const std::vector<uint64_t>& raft_ids) {
    state_.with([&](State& state) {
        state.members = std::max<size_t>(1, raft_ids.size());
        std::erase_if(state.others, [&](const auto& entry) {
            return std::ranges::find(raft_ids, entry.first) == raft_ids.end();
        });
    });
}

void AgreedClock::record(uint64_t raft_id, uint64_t unix_ms) {
    const int64_t now = monotonic_ms();
    const int64_t offset =
        static_cast<int64_t>(std::min(unix_ms, static_cast<uint64_t>(UNIX_MS_MAX))) - now;
    state_.with([&](State& state) {
        const auto [found, first] = state.others.try_emplace(raft_id);
        Reading& reading = found->second;
        if (first) {
            reading.recent.fill(offset);
        }
        std::ranges::rotate(reading.recent, reading.recent.begin() + 1);
        reading.recent.back() = offset;
        reading.received_ms = static_cast<uint64_t>(now);
    });
}

std::optional<AgreedClock::Median> AgreedClock::median() const {
    const int64_t now = monotonic_ms();
    Median out;
    out.own = static_cast<int64_t>(own_.unix_ns() / NS_PER_MS) - now;
    std::vector<int64_t> known{out.own};
    const size_t majority = state_.with([&](const State& state) {
        for (const auto& [id, reading] : state.others) {
            if (now - static_cast<int64_t>(reading.received_ms) < READING_LIFETIME_MS) {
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

int64_t AgreedClock::skew_ms() const {
    const auto agreed = median();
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
    const int64_t skew = skew_ms();
    return own - static_cast<uint64_t>(skew) * NS_PER_MS;
}

uint64_t AgreedClock::latest_block_ns() const {
    const auto agreed = median();
    return agreed ? static_cast<uint64_t>(monotonic_ms() + agreed->high + BOUND_MS) * NS_PER_MS
                  : UINT64_MAX;
}

}  // namespace otento::health
