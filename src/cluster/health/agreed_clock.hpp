// The time that a majority of the members agrees on. Each member sends its wall clock to the others
// once a second. Block timestamps follow the median, so one wrong clock cannot move the chain's
// time.
//
// Each reading is stored as an offset from the local monotonic clock. It therefore stays valid
// while its member is unreachable and when the local wall clock jumps.
#pragma once

#include <common/base/clock.hpp>
#include <common/base/inbox.hpp>

#include <array>
#include <map>
#include <optional>
#include <vector>

namespace otento::health {

/// The clock for block timestamps: the local wall clock, corrected when a majority of the members
/// disagrees with it. Thread-safe.
class AgreedClock final : public Clock {
  public:
    /// How far a clock may differ from the agreed time, and how far a block may be ahead of it.
    /// Ethereum nodes accept blocks up to 15 s ahead, so contracts must already tolerate that much.
    static constexpr int64_t BOUND_MS = 15'000;

    /// Creates the clock for block timestamps, which initially follows the local clock.
    /// @param own  The local system clock. It must outlive this object.
    explicit AgreedClock(const Clock& own) : own_(own) {}

    /// Sets the members whose clocks count, including this node. Before the first call, only the
    /// local clock counts.
    void set_members(const std::vector<uint64_t>& raft_ids);
    /// Records the wall clock time that another member has just reported.
    void record(uint64_t raft_id, uint64_t unix_ms);

    [[nodiscard]] uint64_t monotonic_ns() const noexcept override { return own_.monotonic_ns(); }
    /// Returns the local wall clock time, or the agreed time if the two differ by more than
    /// BOUND_MS.
    [[nodiscard]] uint64_t unix_ns() const noexcept override;

    /// Returns how far the local clock is ahead of the agreed time (negative: behind). Returns 0 if
    /// the difference is within BOUND_MS or the clocks of a majority are not known.
    [[nodiscard]] int64_t skew_ms() const;
    /// Returns the latest Unix timestamp that a new block may have now, or UINT64_MAX if the clocks
    /// of a majority are not known.
    [[nodiscard]] uint64_t latest_block_ns() const;

  private:
    /// The last readings of one member's clock, as Unix time minus local monotonic time in
    /// milliseconds. Network delay only lowers a reading, so the highest one is the most accurate.
    struct Reading {
        std::array<int64_t, 3> recent{};
        uint64_t received_ms = 0;
    };
    struct State {
        size_t members = 1;
        std::map<uint64_t, Reading> others;
    };
    /// The median of the known clock offsets, and the local clock's offset, in milliseconds. `low`
    /// and `high` differ if the number of known clocks allows more than one median.
    struct Median {
        int64_t low = 0;
        int64_t high = 0;
        int64_t own = 0;
    };
    [[nodiscard]] std::optional<Median> median() const;
    [[nodiscard]] int64_t monotonic_ms() const noexcept {
        return static_cast<int64_t>(own_.monotonic_ns() / 1'000'000);
    }

    const Clock& own_;
    Guarded<State> state_;
};

}  // namespace otento::health
