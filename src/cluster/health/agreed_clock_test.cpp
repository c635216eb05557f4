#include <cluster/health/agreed_clock.hpp>

#include <common/base/clock.hpp>

#include <gtest/gtest.h>

namespace otento::health {
namespace {

constexpr uint64_t NOW_MS = 1'800'000'000'000;
constexpr int64_t MINUTE_MS = 60'000;
constexpr int64_t DAY_MS = 86'400'000;

/// A clock whose wall time and monotonic time the test sets.
class TestClock final : public Clock {
  public:
    [[nodiscard]] uint64_t monotonic_ns() const noexcept override {
        return monotonic_ms * NS_PER_MS;
    }
    [[nodiscard]] uint64_t unix_ns() const noexcept override {
        return static_cast<uint64_t>(static_cast<int64_t>(NOW_MS + monotonic_ms) + off_ms) *
               NS_PER_MS;
    }
    uint64_t monotonic_ms = 5'000;
    int64_t off_ms = 0;
};

struct AgreedClockTest : ::testing::Test {
    /// Reports another member's clock with the given error.
    void record(uint64_t raft_id, int64_t off_ms) {
        agreed.record(raft_id, static_cast<uint64_t>(static_cast<int64_t>(true_ms()) + off_ms));
    }
    [[nodiscard]] uint64_t true_ms() const { return NOW_MS + own.monotonic_ms; }
    /// Returns how far the agreed time is from the true time, in milliseconds.
    [[nodiscard]] int64_t off() const {
        return static_cast<int64_t>(agreed.unix_ns() / NS_PER_MS) - static_cast<int64_t>(true_ms());
    }
    [[nodiscard]] int64_t room() const {
        return static_cast<int64_t>(agreed.latest_block_ns() / NS_PER_MS) -
               static_cast<int64_t>(true_ms());
    }

    TestClock own;
    AgreedClock agreed{own};
};

TEST_F(AgreedClockTest, a_single_node_trusts_its_own_clock) {
    own.off_ms = DAY_MS;
    EXPECT_EQ(off(), DAY_MS);
    EXPECT_EQ(agreed.skew_ms(), 0);
}

TEST_F(AgreedClockTest, one_wrong_clock_of_three_moves_nothing) {
    agreed.set_members({1, 2, 3});
    record(2, 0);
    record(3, 20);
    for (const int64_t wrong : {-DAY_MS, -MINUTE_MS, MINUTE_MS, DAY_MS}) {
        own.off_ms = wrong;
        EXPECT_LE(std::abs(off()), 20) << "ours, by " << wrong;
        EXPECT_LE(std::abs(agreed.skew_ms() - wrong), 20);
        own.off_ms = 0;
        for (int i = 0; i < 3; ++i) {
            record(2, wrong);
        }
        EXPECT_EQ(off(), 0) << "another one's, by " << wrong;
        EXPECT_EQ(agreed.skew_ms(), 0);
        EXPECT_LE(std::abs(room() - AgreedClock::BOUND_MS), 20);
        for (int i = 0; i < 3; ++i) {
            record(2, 0);
        }
    }
}

TEST_F(AgreedClockTest, clocks_within_the_bound_are_left_alone) {
    agreed.set_members({1, 2, 3});
    record(2, 0);
    record(3, 0);
    own.off_ms = AgreedClock::BOUND_MS - 1;
    EXPECT_EQ(off(), own.off_ms);
    own.off_ms = -own.off_ms;
    EXPECT_EQ(off(), own.off_ms);
}

TEST_F(AgreedClockTest, clocks_that_are_all_wrong_alike_are_right) {
    agreed.set_members({1, 2, 3});
    own.off_ms = DAY_MS;
    record(2, DAY_MS);
    record(3, DAY_MS + 50);
    EXPECT_EQ(off(), DAY_MS);
    EXPECT_EQ(agreed.skew_ms(), 0);
}

TEST_F(AgreedClockTest, no_clock_is_corrected_without_a_majority) {
    agreed.set_members({1, 2});
    record(2, DAY_MS);
    EXPECT_EQ(agreed.skew_ms(), 0) << "of two, either may be wrong";
    EXPECT_GE(room(), DAY_MS) << "so what the other one says passes";
    agreed.set_members({1, 2, 3, 4, 5});
    EXPECT_EQ(agreed.latest_block_ns(), UINT64_MAX);
    record(3, DAY_MS);
    EXPECT_EQ(agreed.skew_ms(), 0);
    record(4, DAY_MS);
    EXPECT_EQ(agreed.skew_ms(), -DAY_MS);
}

TEST_F(AgreedClockTest, a_member_that_is_away_still_counts_and_one_that_left_does_not) {
    agreed.set_members({1, 2, 3});
    record(2, 0);
    record(3, 0);
    own.monotonic_ms += 3'600'000;
    own.off_ms = DAY_MS;
    EXPECT_EQ(agreed.skew_ms(), DAY_MS);
    agreed.set_members({1, 2});
    EXPECT_EQ(agreed.skew_ms(), 0);
}

TEST_F(AgreedClockTest, a_delayed_reading_does_not_skew_a_clock) {
    agreed.set_members({1, 2, 3});
    for (int i = 0; i < 3; ++i) {
        record(2, 0);
        record(3, 0);
    }
    record(2, -MINUTE_MS);
    record(3, -MINUTE_MS);
    EXPECT_EQ(agreed.skew_ms(), 0);
    EXPECT_EQ(room(), AgreedClock::BOUND_MS);
}

TEST_F(AgreedClockTest, accepts_any_reported_time) {
    agreed.set_members({1, 2, 3});
    record(2, 0);
    agreed.record(3, UINT64_MAX);
    EXPECT_EQ(off(), 0);
    agreed.record(3, 0);
    EXPECT_EQ(off(), 0);
}

}  // namespace
}  // namespace otento::health
