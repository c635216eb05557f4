// Tests the expiry, the limits and the merging of filters.
#include <cluster/consistency/testing/sim_cluster.hpp>

#include <gtest/gtest.h>

namespace otento::consistency {
namespace {

class FilterTableTest : public ::testing::Test {
  protected:
    testing::TickingClock clock;
    FilterTable table{clock};
};

TEST_F(FilterTableTest, the_later_cursor_and_a_removal_win) {
    table.merge({.id = "a", .definition = {1}, .next = 7});
    table.merge({.id = "a", .definition = {1}, .next = 3});
    EXPECT_EQ(table.use("a")->next, 7u);
    table.merge({.id = "a"});
    table.merge({.id = "a", .definition = {1}, .next = 9});
    EXPECT_TRUE(table.use("a")->is_removed());
    EXPECT_TRUE(table.installed().empty());
}

TEST_F(FilterTableTest, a_copy_keeps_its_idle_time) {
    ASSERT_TRUE(table.add({.id = "a", .definition = {1}}));
    clock.now_ns += FilterTable::IDLE_NS - NS_PER_SECOND;
    FilterTable other(clock);
    other.merge(table.installed().at(0));
    EXPECT_EQ(other.installed().size(), 1u);
    clock.now_ns += 2 * NS_PER_SECOND;
    EXPECT_FALSE(other.use("a"));
}

TEST_F(FilterTableTest, only_one_claim_on_a_position_is_granted_but_it_may_be_repeated) {
    ASSERT_TRUE(table.add({.id = "a", .definition = {1}, .next = 5}));
    EXPECT_TRUE(table.claim({.id = "a", .from = 5, .to = 8, .token = 1}));
    EXPECT_TRUE(table.claim({.id = "a", .from = 5, .to = 8, .token = 1}));
    EXPECT_FALSE(table.claim({.id = "a", .from = 5, .to = 9, .token = 2}));
    EXPECT_EQ(table.use("a")->next, 8u);
}

TEST_F(FilterTableTest, large_definitions_reach_the_size_limit) {
    const Bytes half(FilterTable::BYTES_MAX / 2, 1);
    EXPECT_TRUE(table.add({.id = "a", .definition = half}));
    EXPECT_TRUE(table.add({.id = "b", .definition = half}));
    EXPECT_FALSE(table.add({.id = "c", .definition = {1}}));
    table.merge({.id = "a"});
    EXPECT_TRUE(table.add({.id = "c", .definition = {1}}));
}

TEST_F(FilterTableTest, uninstalled_filters_do_not_count) {
    for (size_t i = 0; i < 11 * FilterTable::COUNT_MAX; ++i) {
        ASSERT_TRUE(table.add({.id = std::to_string(i), .definition = {1}}));
        table.merge({.id = std::to_string(i)});
    }
}

}  // namespace
}  // namespace otento::consistency
