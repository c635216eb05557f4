#include <common/base/thread_class.hpp>

#include <gtest/gtest.h>

#include <sched.h>

#include <thread>

namespace otento {
namespace {

TEST(WakeupModeration, lasts_as_long_as_the_burst_and_leaves_other_classes_alone) {
    if (sched_getscheduler(0) != SCHED_OTHER) {
        GTEST_SKIP() << "not started as an ordinary process";
    }
    std::thread([] {
        WakeupModeration moderation;
        const auto after = [&](uint64_t things, uint64_t ms) {
            moderation.note(things, ms);
            return sched_getscheduler(0);
        };
        EXPECT_EQ(after(99, 100), SCHED_OTHER);
        EXPECT_EQ(after(99, 150), SCHED_OTHER);
        EXPECT_EQ(after(1, 200), SCHED_BATCH);
        EXPECT_EQ(after(0, 300), SCHED_OTHER);
        batch_thread_wakeups();
        EXPECT_EQ(after(500, 400), SCHED_BATCH);
        EXPECT_EQ(after(0, 500), SCHED_BATCH);
    }).join();
}

}  // namespace
}  // namespace otento
