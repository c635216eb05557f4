#include <ledger/tracing/guard.hpp>

#include <gtest/gtest.h>

namespace otento::tracing {
namespace {

constexpr uint64_t SECOND = 1'000'000'000;

class FakeClock final : public Clock {
  public:
    [[nodiscard]] uint64_t monotonic_ns() const noexcept override { return now_ns; }
    [[nodiscard]] uint64_t unix_ns() const noexcept override { return now_ns; }
    uint64_t now_ns = SECOND;
};

/// Runs enough steps for the guard to read the clock, and returns true if it ended the trace.
bool ends_within_steps(Guard& guard) {
    for (int step = 0; step < 1000; ++step) {
        if (guard.ended()) {
            return true;
        }
    }
    return false;
}

TEST(Guard, enforces_the_transaction_timeout_and_the_overall_deadline) {
    FakeClock clock;
    Guard guard(clock, {.timeout_ns = SECOND, .deadline_ns = 4 * SECOND});
    guard.begin_transaction();
    clock.now_ns += SECOND - 1;
    EXPECT_FALSE(ends_within_steps(guard));
    guard.begin_transaction();
    clock.now_ns += SECOND - 1;
    EXPECT_FALSE(ends_within_steps(guard)) << "the time of the one before does not count";
    clock.now_ns += 1;
    EXPECT_TRUE(ends_within_steps(guard));
    EXPECT_EQ(guard.end(), End::timeout);

    Guard late(clock, {.timeout_ns = UINT64_MAX, .deadline_ns = 4 * SECOND});
    late.begin_transaction();
    EXPECT_FALSE(ends_within_steps(late));
    clock.now_ns = 4 * SECOND;
    EXPECT_TRUE(ends_within_steps(late));
    EXPECT_EQ(late.end(), End::deadline);
}

TEST(Guard, counts_what_is_kept) {
    const FakeClock clock;
    Guard guard(clock, {.bytes_max = 100});
    EXPECT_TRUE(guard.take(60));
    EXPECT_TRUE(guard.take(40));
    EXPECT_FALSE(guard.take(1));
    EXPECT_FALSE(guard.take(0)) << "the trace is over";
    EXPECT_EQ(guard.end(), End::too_large);
}

TEST(Guard, checks_a_few_times_a_second_for_a_disconnected_client) {
    FakeClock clock;
    size_t asked = 0;
    bool gone = false;
    Guard guard(clock, {.abandoned = [&] {
                    ++asked;
                    return gone;
                }});
    guard.begin_transaction();
    EXPECT_FALSE(ends_within_steps(guard));
    EXPECT_EQ(asked, 0u) << "a short trace asks nothing";
    for (int i = 0; i < 10; ++i) {
        clock.now_ns += SECOND / 10;
        EXPECT_FALSE(ends_within_steps(guard));
    }
    EXPECT_GE(asked, 2u);
    EXPECT_LE(asked, 4u);
    gone = true;
    clock.now_ns += SECOND;
    EXPECT_TRUE(ends_within_steps(guard));
    EXPECT_EQ(guard.end(), End::abandoned);
}

}  // namespace
}  // namespace otento::tracing
