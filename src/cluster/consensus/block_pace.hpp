// When the leader may make its next block: one an interval, on the average.
#pragma once

#include <common/base/clock.hpp>

#include <algorithm>
#include <cstdint>

namespace otento::consensus {

/// After a pause a few blocks may follow each other at once: a lone transaction need not wait
/// because another one came a moment before, and clients that send at the very pace of the blocks
/// do not fall behind it for good. Long intervals, which somebody wants to see in the blocks, are
/// kept to.
class BlockPace {
  public:
    explicit BlockPace(uint64_t interval_ms) noexcept
        : interval_ns_(interval_ms * NS_PER_MS),
          saved_ns_(interval_ms == 0 ? 0 : SAVED_MS / interval_ms * interval_ns_) {}

    /// Monotonic time.
    [[nodiscard]] uint64_t next_ns() const noexcept { return next_ns_; }
    void made(uint64_t now_ns) noexcept {
        next_ns_ = std::max(next_ns_, now_ns - std::min(now_ns, saved_ns_)) + interval_ns_;
    }

  private:
    static constexpr uint64_t SAVED_MS = 400;

    uint64_t interval_ns_;
    uint64_t saved_ns_;
    uint64_t next_ns_ = 0;
};

}  // namespace otento::consensus
