// Exponential backoff: the delays between the attempts of an operation that keeps failing.
#pragma once

#include <common/base/random.hpp>

#include <cstdint>

namespace otento {

/// A delay that starts at `first_ms` and doubles up to `max_ms`. The caller counts the attempts.
struct Backoff {
    uint64_t first_ms = 0;
    uint64_t max_ms = 0;

    /// Returns the delay that follows `earlier_delays` others.
    [[nodiscard]] constexpr uint64_t delay_ms(uint64_t earlier_delays) const noexcept {
        const bool capped = earlier_delays >= 64 || first_ms > (max_ms >> earlier_delays);
        return capped ? max_ms : first_ms << earlier_delays;
    }
    /// Returns a random delay from the upper half of delay_ms(), so that clients that failed
    /// together do not retry together.
    [[nodiscard]] uint64_t jittered_ms(uint64_t earlier_delays, Random& random) const noexcept {
        const uint64_t limit_ms = delay_ms(earlier_delays);
        return random.between(limit_ms / 2, limit_ms);
    }
};

}  // namespace otento
