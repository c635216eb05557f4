// How long the others are silent at times without being down. On a machine that has more to do than
// it can, heartbeats come late; an election then moves the leadership to a node that is no better
// off.
#pragma once

#include <algorithm>
#include <cstdint>

namespace otento::raft {

/// Remembers the longest silence of the last one to two periods.
class Silences {
  public:
    void note(uint64_t now_ms, uint64_t silence_ms) noexcept {
        if (now_ms - began_ms_ >= PERIOD_MS) {
            before_ms_ = now_ms - began_ms_ < 2 * PERIOD_MS ? longest_ms_ : 0;
            longest_ms_ = 0;
            began_ms_ = now_ms;
        }
        longest_ms_ = std::max(longest_ms_, silence_ms);
    }

    /// What election timeouts of at least `timeout_min_ms` are longer by, so that twice the longest
    /// silence passes; at most `most_ms`.
    [[nodiscard]] uint64_t allowance_ms(uint64_t timeout_min_ms, uint64_t most_ms) const noexcept {
        const uint64_t wanted = 2 * std::max(longest_ms_, before_ms_);
        return std::min(wanted - std::min(wanted, timeout_min_ms), most_ms);
    }

  private:
    static constexpr uint64_t PERIOD_MS = 10'000;
    uint64_t began_ms_ = 0;
    uint64_t longest_ms_ = 0;
    uint64_t before_ms_ = 0;
};

}  // namespace otento::raft
