#include <fleet/machine/upgrade.hpp>

#include <gtest/gtest.h>

namespace otento::machine {
namespace {

class UpgradeTest : public ::testing::Test {
  protected:
    /// Starts an upgrade in which node1 already serves with the new program.
    UpgradeTest() {
        begin_upgrade(fleet_, "new", 60, false);
        fleet_.nodes[0].binary = "new";
    }
    std::string program(size_t index) const {
        return program_for_start(fleet_, fleet_.nodes[index]);
    }

    Fleet fleet_{.nodes = {{.name = "node1", .binary = "old"}, {.name = "node2", .binary = "old"}},
                 .binary = "old"};
};

TEST_F(UpgradeTest, a_node_keeps_its_program_until_its_turn) {
    EXPECT_EQ(program(0), "new");
    EXPECT_EQ(program(1), "old");
    EXPECT_EQ(program_for_start(fleet_, {.name = "added"}), "old");
    fleet_.nodes[1].switching = true;
    EXPECT_EQ(program(1), "new");
}

TEST_F(UpgradeTest, a_node_whose_old_program_keeps_failing_gets_the_new_one) {
    fleet_.nodes[1].failed_starts = 3;
    EXPECT_FALSE(handle_node_exit(fleet_, fleet_.nodes[1], "exited"));
    EXPECT_EQ(program(1), "new");
}

TEST_F(UpgradeTest, an_exit_before_readiness_rolls_back_without_backoff) {
    fleet_.nodes[0].failed_starts = 5;
    EXPECT_TRUE(handle_node_exit(fleet_, fleet_.nodes[0], "exited"));
    EXPECT_EQ(fleet_.upgrade.error, "node1 exited");
    EXPECT_EQ(fleet_.nodes[0].failed_starts, 0u);
    EXPECT_EQ(program(0), "old");
}

TEST_F(UpgradeTest, the_second_exit_after_readiness_rolls_back) {
    EXPECT_FALSE(handle_node_exit(fleet_, fleet_.nodes[0], "was killed"));
    EXPECT_EQ(program(0), "new");
    EXPECT_TRUE(handle_node_exit(fleet_, fleet_.nodes[0], "was killed"));
    EXPECT_EQ(program(0), "old");
}

TEST_F(UpgradeTest, the_old_program_cancels_it) {
    begin_upgrade(fleet_, "old", 60, false);
    EXPECT_EQ(fleet_.upgrade.state, Upgrade::State::rolling_back);
    EXPECT_EQ(program(0), "old");
}

TEST_F(UpgradeTest, a_second_upgrade_rolls_back_to_the_program_that_all_nodes_ran) {
    begin_upgrade(fleet_, "newer", 60, false);
    EXPECT_EQ(fleet_.upgrade.from, "old");
}

TEST_F(UpgradeTest, one_that_release_ec390ea_began_can_be_rolled_back) {
    fleet_.upgrade = {};
    resume_unrecorded_upgrade(fleet_, false);
    EXPECT_EQ(fleet_.upgrade.from, "old");
    EXPECT_EQ(fleet_.binary, "new");
    EXPECT_EQ(program(1), "old");
}

}  // namespace
}  // namespace otento::machine
