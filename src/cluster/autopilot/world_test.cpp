// Goal: the cluster keeps its quorum and recovers, whatever happens to its members. Method: run
// random histories, check each decision against the true state, then stop the faults.
#include <cluster/autopilot/testing/world.hpp>

#include <gtest/gtest.h>

namespace otento::autopilot {
namespace {

TEST(AutopilotWorld, no_decision_costs_the_ledger_its_quorum_and_it_heals) {
    for (uint64_t seed = 0; seed < 1'500; ++seed) {
        testing::World world(seed);
        ASSERT_EQ(world.run(400), "") << "seed " << seed;
        ASSERT_EQ(world.heal(), "") << "seed " << seed;
    }
}

}  // namespace
}  // namespace otento::autopilot
