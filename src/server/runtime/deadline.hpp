// Deadlines of parts as an Inbox waits for them.
#pragma once

#include <common/base/clock.hpp>

#include <chrono>
#include <cstdint>

namespace otento::runtime {

/// @param monotonic_ns  As SystemClock has it; UINT64_MAX: never.
[[nodiscard]] inline std::chrono::steady_clock::time_point to_time_point(uint64_t monotonic_ns) {
    using Clock = std::chrono::steady_clock;
    const auto end = static_cast<uint64_t>(Clock::time_point::max().time_since_epoch().count());
    return monotonic_ns > end ? Clock::time_point::max()
                              : Clock::time_point(std::chrono::nanoseconds(monotonic_ns));
}

[[nodiscard]] inline std::chrono::steady_clock::time_point time_point_of_ms(uint64_t monotonic_ms) {
    return to_time_point(monotonic_ms > UINT64_MAX / NS_PER_MS ? UINT64_MAX
                                                               : monotonic_ms * NS_PER_MS);
}

}  // namespace otento::runtime
