// For how long a thread has not looked at what it is there for: it works at one thing, or the whole
// process was asleep. What it has said of itself is that old at least.
#pragma once

#include <algorithm>
#include <atomic>
#include <cstdint>

namespace otento::health {

/// Its thread tells; anybody asks.
class StallDetector {
  public:
    /// It has nothing to do before that, and is woken when there is.
    void idle_until(uint64_t ms) noexcept { due_ms_ = ms; }
    void busy_since(uint64_t ms) noexcept { due_ms_ = std::min<uint64_t>(due_ms_, ms); }
    [[nodiscard]] uint64_t stalled_ms(uint64_t now_ms) const noexcept {
        const uint64_t due = due_ms_;
        return now_ms - std::min(due, now_ms);
    }

  private:
    std::atomic<uint64_t> due_ms_{UINT64_MAX};
};

}  // namespace otento::health
