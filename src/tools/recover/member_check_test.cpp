// Tests the decision to recover in a cluster of three voters and a learner. This node is member 1,
// and the others are unreachable unless a test says otherwise.
#include <tools/recover/error_codes.hpp>
#include <tools/recover/member_check.hpp>

#include <gtest/gtest.h>

#include <vector>

namespace otento::recover {
namespace {

class MemberCheckTest : public ::testing::Test {
  protected:
    MemberCheckTest() {
        for (uint64_t id = 1; id <= 4; ++id) {
            members.push_back({.address = {.raft_id = id}, .voter = id != 4});
        }
        members[0].log = own;
    }

    const sync::LogStatus own{.raft_id = 1, .last_term = 5, .last_index = 100};
    std::vector<MemberStatus> members;
};

TEST_F(MemberCheckTest, accepts_a_minority_and_does_not_count_learners) {
    EXPECT_TRUE(check_members(members, own).has_value());
    members[3].log = own;
    EXPECT_TRUE(check_members(members, own).has_value());
}

TEST_F(MemberCheckTest, rejects_a_cluster_with_a_majority) {
    members[1].log = own;
    EXPECT_EQ(check_members(members, own).error().code, RECOVER_NOT_NEEDED);
}

TEST_F(MemberCheckTest, rejects_a_cluster_with_a_leader) {
    members[3].log = sync::LogStatus{.leader = 2};
    EXPECT_EQ(check_members(members, own).error().code, RECOVER_NOT_NEEDED);
}

TEST_F(MemberCheckTest, compares_logs_by_term_and_then_by_index) {
    members[3].log = sync::LogStatus{.last_term = 4, .last_index = 200};
    EXPECT_TRUE(check_members(members, own).has_value());
    members[3].log = sync::LogStatus{.last_term = 5, .last_index = 101};
    EXPECT_EQ(check_members(members, own).error().code, RECOVER_LOG_BEHIND);
    members[3].log = sync::LogStatus{.last_term = 6, .last_index = 1};
    EXPECT_EQ(check_members(members, own).error().code, RECOVER_LOG_BEHIND);
}

TEST_F(MemberCheckTest, rejects_a_removed_member) {
    EXPECT_EQ(find_own_log(members, 1)->last_index, 100);
    EXPECT_EQ(find_own_log(members, 9).error().code, RECOVER_NOT_A_MEMBER);
}

TEST(RecoveredGeneration, exceeds_the_log_and_the_archive_even_with_a_slow_clock) {
    EXPECT_EQ(recovered_generation(3, 4, 1'000), 1'000);
    EXPECT_EQ(recovered_generation(2'000, 4, 1'000), 2'001);
    EXPECT_EQ(recovered_generation(3, 2'000, 1'000), 2'001);
}

}  // namespace
}  // namespace otento::recover
