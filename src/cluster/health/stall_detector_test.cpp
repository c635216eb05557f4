#include <cluster/health/stall_detector.hpp>

#include <gtest/gtest.h>

namespace otento::health {
namespace {

TEST(StallDetector, lacks_while_a_thread_works_and_when_it_was_to_wake_long_ago) {
    StallDetector detector;
    EXPECT_EQ(detector.stalled_ms(5'000), 0U) << "it has not begun";
    detector.idle_until(1'050);
    EXPECT_EQ(detector.stalled_ms(1'000), 0U);
    EXPECT_EQ(detector.stalled_ms(21'050), 20'000U) << "the process slept";
    detector.busy_since(21'050);
    EXPECT_EQ(detector.stalled_ms(21'051), 20'001U) << "until it has said what it knows now";
    detector.idle_until(21'100);
    EXPECT_EQ(detector.stalled_ms(21'052), 0U);
    detector.busy_since(21'060);  // A message woke it.
    EXPECT_EQ(detector.stalled_ms(21'960), 900U) << "it waits for a slow disk";
}

}  // namespace
}  // namespace otento::health
