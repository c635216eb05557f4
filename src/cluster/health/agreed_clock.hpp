// The time that the members agree on. Each member tells the others once a second what its wall
// clock says; the middle of all of them, ours included, is what blocks go by, so that one machine
// with a wrong clock does not move the chain's time.
//
// What a clock says is kept relative to our monotonic clock: it goes on to count when its machine
// is away, and when our own wall clock jumps.
#pragma once

#include <common/base/clock.hpp>
#include <common/base/inbox.hpp>

#include <array>
#include <map>
#include <optional>
#include <vector>

namespace otento::health {

/// The ledger's clock. Thread-safe.
class AgreedClock final : public Clock {
  public:
    /// How far a clock may be from the agreed time, and a block ahead of it. Ethereum's nodes take
    /// blocks from up to 15 s ahead, so that is what contracts have to bear.
    static constexpr int64_t BOUND_MS = 15'000;

    /// @param own  Outlives this one.
    explicit AgreedClock(const Clock& own) : own_(own) {}

    /// Whose clocks count, ours among them. Until it is told, ours alone does.
    void set_members(const std::vector<uint64_t>& raft_ids);
    /// Another member's wall clock, as it arrived.
    void record(uint64_t raft_id, uint64_t unix_ms);

    [[nodiscard]] uint64_t monotonic_ns() const noexcept override { return own_.monotonic_ns(); }
    /// What our wall clock says, or the agreed time where a majority says that ours is wrong.
    [[nodiscard]] uint64_t unix_ns() const noexcept override;

    /// By how much our clock is ahead of the agreed time (negative: behind) where that is over the
    /// bound; 0: it is right, or nobody can tell.
    [[nodiscard]] int64_t skew_ms() const;
    /// The latest time that a block may say now; UINT64_MAX: a majority of the clocks is not known.
    [[nodiscard]] uint64_t latest_block_ns() const;

  private:
    /// Clocks as Unix time minus our monotonic time, in milliseconds. What waits on its way arrives
    /// with less than was true: the latest of a few readings is the best one.
    struct Reading {
        std::array<int64_t, 3> recent{};
        uint64_t received_ms = 0;
    };
    struct State {
        size_t members = 1;
        std::map<uint64_t, Reading> others;
    };
    /// The middle: one value, or two where the number of known clocks leaves a choice.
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
