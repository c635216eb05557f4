#include <cluster/health/stall_detector.hpp>

#include <gtest/gtest.h>

namespace otento::health {
namespace {

TEST(StallDetector, reports_a_stall_while_the_thread_is_busy_or_overdue) {
    StallDetector detector;
    EXPECT_EQ(detector.stalled_ms(5'000), 0U) << "it has not begun";
    detector.idle_until(1'050);
    EXPECT_EQ(detector.stalled_ms(1'000), 0U);
    EXPECT_EQ(detector.stalled_ms(21'050), 20'000U) << "the process slept";
    detector.busy_since(21'050);
    EXPECT_EQ(detector.stalled_ms(21'051), 20'001U) << "until it has published a new status";
    detector.idle_until(21'100);
    EXPECT_EQ(detector.stalled_ms(21'052), 0U);
    detector.busy_since(21'060);  // A message woke it.
    EXPECT_EQ(detector.stalled_ms(21'960), 900U) << "it waits for a slow disk";
}

}  // namespace
}  // namespace otento::health
