#include <cluster/health/fitness.hpp>

#include <gtest/gtest.h>

namespace otento::health {
namespace {

TEST(Fitness, a_healthy_node_may_lead) {
    Fitness fitness;
    EXPECT_TRUE(fitness.fit());
    EXPECT_FALSE(fitness.look({}, 1));
    EXPECT_FALSE(fitness.look({.outpaced_ms = Fitness::OUTPACED_MS - 1,
                               .state = {},
                               .unapplied_ms = Fitness::UNAPPLIED_MS - 1},
                              2));
    EXPECT_TRUE(fitness.fit());
    EXPECT_EQ(fitness.text(), "");
}

TEST(Fitness, every_symptom_is_a_reason_with_a_word_and_a_sentence) {
    const std::pair<std::string_view, Symptoms> reasons[] = {
        {"log", {.log_full = true, .state = {}}},
        {"disk", {.outpaced_ms = Fitness::OUTPACED_MS, .state = {}}},
        {"state", {.state = "no space left"}},
        {"state", {.state = {}, .unapplied_ms = Fitness::UNAPPLIED_MS}},
        {"clock", {.state = {}, .clock_ms = -60'000}},
    };
    for (const auto& [word, symptoms] : reasons) {
        Fitness fitness;
        EXPECT_TRUE(fitness.look(symptoms, 1)) << word;
        EXPECT_FALSE(fitness.fit());
        EXPECT_EQ(fitness.word(), word);
        EXPECT_NE(fitness.text(), "");
        EXPECT_FALSE(fitness.look(symptoms, 2)) << "told once";
    }
}

TEST(Fitness, comes_back_after_a_rest_and_not_between_two_hiccups) {
    Fitness fitness;
    const Symptoms slow{.outpaced_ms = Fitness::OUTPACED_MS, .state = {}};
    uint64_t now = 1;
    EXPECT_TRUE(fitness.look(slow, now));
    for (int i = 0; i < 5; ++i) {
        now += Fitness::REST_MS - 1;
        EXPECT_FALSE(fitness.look({}, now));
        EXPECT_FALSE(fitness.look(slow, now));
    }
    now += Fitness::REST_MS;
    EXPECT_TRUE(fitness.look({}, now));
    EXPECT_TRUE(fitness.fit());
}

TEST(Fitness, says_how_wrong_the_clock_is) {
    Fitness fitness;
    ASSERT_TRUE(fitness.look({.state = {}, .clock_ms = 86'400'000}, 1));
    EXPECT_EQ(fitness.text(), "its clock is 86400 s ahead of that of the members");
}

}  // namespace
}  // namespace otento::health
