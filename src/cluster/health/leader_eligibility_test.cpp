#include <cluster/health/leader_eligibility.hpp>

#include <gtest/gtest.h>

namespace otento::health {
namespace {

TEST(LeaderEligibility, a_healthy_node_may_lead) {
    LeaderEligibility eligibility;
    EXPECT_TRUE(eligibility.eligible());
    EXPECT_FALSE(eligibility.update({}, 1));
    EXPECT_FALSE(eligibility.update({.outpaced_ms = LeaderEligibility::OUTPACED_MS - 1,
                                     .state = {},
                                     .unapplied_ms = LeaderEligibility::UNAPPLIED_MS - 1},
                                    2));
    EXPECT_TRUE(eligibility.eligible());
    EXPECT_EQ(eligibility.text(), "");
}

TEST(LeaderEligibility, every_problem_has_a_reason_label_and_a_description) {
    const std::pair<std::string_view, HealthSignals> reasons[] = {
        {"log", {.log_full = true, .state = {}}},
        {"disk", {.outpaced_ms = LeaderEligibility::OUTPACED_MS, .state = {}}},
        {"state", {.state = "no space left"}},
        {"state", {.state = {}, .unapplied_ms = LeaderEligibility::UNAPPLIED_MS}},
        {"clock", {.state = {}, .clock_ms = -60'000}},
    };
    for (const auto& [reason, signals] : reasons) {
        LeaderEligibility eligibility;
        EXPECT_TRUE(eligibility.update(signals, 1)) << reason;
        EXPECT_FALSE(eligibility.eligible());
        EXPECT_EQ(eligibility.reason(), reason);
        EXPECT_NE(eligibility.text(), "");
        EXPECT_FALSE(eligibility.update(signals, 2)) << "the change is reported once";
    }
}

TEST(LeaderEligibility, recovers_only_after_a_period_without_problems) {
    LeaderEligibility eligibility;
    const HealthSignals slow{.outpaced_ms = LeaderEligibility::OUTPACED_MS, .state = {}};
    uint64_t now = 1;
    EXPECT_TRUE(eligibility.update(slow, now));
    for (int i = 0; i < 5; ++i) {
        now += LeaderEligibility::RECOVERY_MS - 1;
        EXPECT_FALSE(eligibility.update({}, now));
        EXPECT_FALSE(eligibility.update(slow, now));
    }
    now += LeaderEligibility::RECOVERY_MS;
    EXPECT_TRUE(eligibility.update({}, now));
    EXPECT_TRUE(eligibility.eligible());
}

TEST(LeaderEligibility, reports_the_clock_skew) {
    LeaderEligibility eligibility;
    ASSERT_TRUE(eligibility.update({.state = {}, .clock_ms = 86'400'000}, 1));
    EXPECT_EQ(eligibility.text(),
              "this node's clock is 86400 s ahead of the other members' clocks");
}

}  // namespace
}  // namespace otento::health
