#include <server/runtime/compaction_policy.hpp>

#include <gtest/gtest.h>

namespace otento::runtime {
namespace {

constexpr uint64_t KEPT = 100;

TEST(CompactionPolicy, keeps_the_configured_number_of_applied_entries) {
    const CompactionPolicy policy(KEPT);
    EXPECT_EQ(policy.begin({.first = 1, .state = 50}, 0), 0u);
    EXPECT_EQ(policy.begin({.first = 1, .state = 1'000}, 0), 900u);
}

TEST(CompactionPolicy, compaction_is_due_when_it_removes_as_many_entries_as_it_keeps) {
    const CompactionPolicy policy(KEPT);
    EXPECT_FALSE(policy.due({.first = 1, .state = 200}, 0));
    EXPECT_TRUE(policy.due({.first = 1, .state = 201}, 0));
    EXPECT_FALSE(policy.due({.first = 901, .state = 1'000}, 0));
}

TEST(CompactionPolicy, a_log_with_too_many_bytes_loses_half_of_what_the_state_covers) {
    const CompactionPolicy policy(KEPT);
    const LogExtent log{.first = 10, .state = 50, .too_large = true};
    EXPECT_TRUE(policy.due(log, 0));
    EXPECT_EQ(policy.begin(log, 0), 30u);
    EXPECT_EQ(policy.begin({.first = 10, .state = 1'000, .too_large = true}, 0), 900u);
    EXPECT_EQ(policy.begin({.first = 50, .state = 50, .too_large = true}, 0), 0u)
        << "nothing goes that the state does not stand for";
}

TEST(CompactionPolicy, a_member_that_fetches_holds_the_log_for_a_while) {
    CompactionPolicy policy(KEPT);
    policy.hold(300, 1'000);
    const LogExtent log{.first = 1, .state = 1'000};
    EXPECT_EQ(policy.begin(log, 1'000), 300u);
    EXPECT_EQ(policy.begin(log, 999 + CompactionPolicy::HOLD_MS), 300u);
    EXPECT_EQ(policy.begin(log, 1'000 + CompactionPolicy::HOLD_MS), 900u);
    policy.hold(950, 1'000);
    EXPECT_EQ(policy.begin(log, 1'001), 300u) << "the oldest of several counts";
}

TEST(CompactionPolicy, a_hold_that_has_ended_does_not_come_back_with_the_next) {
    CompactionPolicy policy(KEPT);
    policy.hold(300, 0);
    policy.hold(600, CompactionPolicy::HOLD_MS);
    EXPECT_EQ(policy.begin({.first = 1, .state = 1'000}, CompactionPolicy::HOLD_MS), 600u);
}

TEST(CompactionPolicy, a_hold_has_a_size_limit) {
    CompactionPolicy policy(KEPT);
    policy.hold(1, 0);
    const uint64_t far = CompactionPolicy::HELD_MAX * KEPT;
    EXPECT_EQ(policy.begin({.first = 1, .state = far}, 1), 1u);
    EXPECT_EQ(policy.begin({.first = 1, .state = far + 1}, 1), far + 1 - KEPT);
    policy.hold(UINT64_MAX, CompactionPolicy::HOLD_MS);
    EXPECT_EQ(policy.begin({.first = 1, .state = 1'000}, CompactionPolicy::HOLD_MS), 900u)
        << "and a hold beyond the state holds nothing";
    const LogExtent full{.first = 1, .state = 1'000, .too_large = true};
    policy.hold(1, 2 * CompactionPolicy::HOLD_MS);
    EXPECT_EQ(policy.begin(full, 2 * CompactionPolicy::HOLD_MS), 900u)
        << "nor on a disk without room";
}

}  // namespace
}  // namespace otento::runtime
