// Goal: prove that the autopilot simulation can fail. Method: build it again with deliberate
// faults, each of which must cause a wrong decision.
#include <cluster/autopilot/fault.hpp>
#include <cluster/autopilot/testing/simulation.hpp>

#include <gtest/gtest.h>

namespace otento::autopilot {
namespace {

class AutopilotFaults : public ::testing::TestWithParam<Fault> {};

TEST_P(AutopilotFaults, are_noticed) {
    selected_fault = GetParam();
    uint64_t seed = 0;
    while (seed < 5'000 && testing::Simulation(seed).run(400).empty()) {
        ++seed;
    }
    EXPECT_LT(seed, 5'000u);
}

INSTANTIATE_TEST_SUITE_P(Each, AutopilotFaults,
                         ::testing::Values(Fault::quorum_is_not_counted,
                                           Fault::unreachable_counts_as_failed,
                                           Fault::spare_is_not_awaited, Fault::sync_is_not_awaited,
                                           Fault::live_voter_is_removed_first,
                                           Fault::return_is_not_noticed));

}  // namespace
}  // namespace otento::autopilot
