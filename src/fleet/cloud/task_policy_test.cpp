#include <fleet/cloud/task_policy.hpp>

#include <gtest/gtest.h>

namespace otento::cloud {
namespace {

TEST(TaskHealth, a_new_node_must_be_ready_and_complete) {
    EXPECT_NE(health_problem({.raft_id = 4}, false), "");
    EXPECT_NE(health_problem({.raft_id = 4, .ready = true, .missing_blocks = 1}, false), "");
    EXPECT_EQ(health_problem({.raft_id = 4, .ready = true}, false), "");
}

TEST(TaskHealth, a_node_with_the_chain_is_replaced_only_if_another_node_leads) {
    EXPECT_EQ(health_problem({.raft_id = 1}, true), "");
    EXPECT_EQ(health_problem({.raft_id = 1, .view = {.leader = 1}}, true), "");
    EXPECT_EQ(health_problem({.raft_id = 1, .ready = true, .missing_blocks = 9}, true), "");
    EXPECT_NE(health_problem({.raft_id = 1, .view = {.leader = 2}}, true), "");
}

TEST(TaskProtection, covers_survivors_until_the_cluster_has_three_voters) {
    TaskReport report{.phase = Phase::no_leader, .raft_id = 1, .voter = true, .voters = 3};
    EXPECT_TRUE(needs_protection(report, 3));
    EXPECT_FALSE(needs_protection(report, 0)) << "the stack is being deleted";
    report.phase = Phase::in_sync;
    EXPECT_FALSE(needs_protection(report, 3));
    report.voters = 1;
    EXPECT_TRUE(needs_protection(report, 3));
    EXPECT_FALSE(needs_protection(report, 1)) << "a single node could never be upgraded";
    EXPECT_FALSE(needs_protection({.phase = Phase::waiting}, 3));
}

TEST(ArchiveLag, grows_only_while_an_earlier_head_is_missing) {
    ArchiveLag lag;
    EXPECT_EQ(lag.observe(10, 9, 100), 0u);
    EXPECT_EQ(lag.observe(20, 19, 160), 0u) << "the archive follows a busy chain";
    EXPECT_EQ(lag.observe(30, 19, 220), 60u);
    EXPECT_EQ(lag.observe(30, std::nullopt, 280), 120u);
    EXPECT_EQ(lag.observe(30, 30, 340), 0u);
    EXPECT_EQ(lag.observe(30, 30, 9'000), 0u) << "the chain is idle";
    EXPECT_EQ(lag.observe(30, std::nullopt, 9'060), 0u);
    EXPECT_EQ(lag.observe(30, std::nullopt, 9'120), 60u) << "the archive is unreadable";
}

}  // namespace
}  // namespace otento::cloud
