// Limits the rate at which the leader mints blocks to one per interval on average.
#pragma once

#include <common/base/clock.hpp>

#include <algorithm>
#include <cstdint>

namespace otento::consensus {

/// A rate limiter for minting that allows a short burst after an idle period. A short sequence of
/// dependent transactions therefore does not wait, and clients that send at
/// exactly the block rate do not fall behind permanently. An interval longer than
/// BURST_INTERVAL_MAX_MS allows no burst, because the operator then expects evenly spaced blocks.
class BlockPace {
  public:
    explicit BlockPace(uint64_t interval_ms) noexcept
        : interval_ns_(interval_ms * NS_PER_MS),
          burst_ns_(interval_ms == 0 || interval_ms > BURST_INTERVAL_MAX_MS
                        ? 0
                        : BURST_MS / interval_ms * interval_ns_) {}

    /// Returns the earliest monotonic time at which the next block may be minted.
    [[nodiscard]] uint64_t next_ns() const noexcept { return next_ns_; }
    /// Records that a block was minted at the monotonic time `now_ns`.
    void made(uint64_t now_ns) noexcept {
        next_ns_ = std::max(next_ns_, now_ns - std::min(now_ns, burst_ns_)) + interval_ns_;
    }

  private:
    static constexpr uint64_t BURST_MS = 1'000;
    static constexpr uint64_t BURST_INTERVAL_MAX_MS = 400;

    uint64_t interval_ns_;
    uint64_t burst_ns_;
    uint64_t next_ns_ = 0;
};

}  // namespace otento::consensus
