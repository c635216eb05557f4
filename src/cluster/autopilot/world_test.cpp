// Goal: whatever happens to the members, the ledger stays able to decide, and heals. Method: random
// lives, each decision judged by what is true; then calm.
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
