// Converts monotonic deadlines to the time points that Inbox::wait_until() takes.
#pragma once

#include <common/base/clock.hpp>

#include <chrono>
#include <cstdint>

namespace otento::runtime {

/// Converts a SystemClock::monotonic_ns() value to a time point. UINT64_MAX means never.
[[nodiscard]] inline std::chrono::steady_clock::time_point to_time_point(uint64_t monotonic_ns) {
    using Clock = std::chrono::steady_clock;
    const auto end = static_cast<uint64_t>(Clock::time_point::max().time_since_epoch().count());
    return monotonic_ns > end ? Clock::time_point::max()
                              : Clock::time_point(std::chrono::nanoseconds(monotonic_ns));
}

/// Converts a monotonic time in milliseconds to a time point. UINT64_MAX means never.
[[nodiscard]] inline std::chrono::steady_clock::time_point time_point_of_ms(uint64_t monotonic_ms) {
    return to_time_point(monotonic_ms > UINT64_MAX / NS_PER_MS ? UINT64_MAX
                                                               : monotonic_ms * NS_PER_MS);
}

}  // namespace otento::runtime
