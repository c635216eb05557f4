// Goal: the cluster keeps its quorum and recovers, whatever happens to its members. Method: run
// random histories, check each decision against the true state, then stop the faults.
#include <cluster/autopilot/testing/simulation.hpp>

#include <gtest/gtest.h>

namespace otento::autopilot {
namespace {

TEST(AutopilotSimulation, the_cluster_keeps_its_quorum_and_recovers) {
    for (uint64_t seed = 0; seed < 1'500; ++seed) {
        testing::Simulation world(seed);
        ASSERT_EQ(world.run(400), "") << "seed " << seed;
        ASSERT_EQ(world.heal(), "") << "seed " << seed;
    }
}

}  // namespace
}  // namespace otento::autopilot
