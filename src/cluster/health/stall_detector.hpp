// Measures how long a thread has not checked its inbox, because one task blocks it or the process
// was suspended. The status that the thread last published is at least that old.
#pragma once

#include <algorithm>
#include <atomic>
#include <cstdint>

namespace otento::health {

/// Detects that a thread has stalled. Only the monitored thread may update it. Any thread may read
/// it.
class StallDetector {
  public:
    /// Records that the monitored thread sleeps until the monotonic time `ms`, unless a message
    /// wakes it earlier.
    void idle_until(uint64_t ms) noexcept { due_ms_ = ms; }
    /// Records that the monitored thread has been working since the monotonic time `ms`.
    void busy_since(uint64_t ms) noexcept { due_ms_ = std::min<uint64_t>(due_ms_, ms); }
    /// Returns how long the thread has been busy or overdue, or 0 if it is idle as planned.
    [[nodiscard]] uint64_t stalled_ms(uint64_t now_ms) const noexcept {
        const uint64_t due = due_ms_;
        return now_ms - std::min(due, now_ms);
    }

  private:
    std::atomic<uint64_t> due_ms_{UINT64_MAX};
};

}  // namespace otento::health
