// Goal: prove that the bootstrap simulation can fail. Method: build it again with deliberate
// faults, each of which must eventually produce two clusters.
#include <cluster/sync/bootstrap_fault.hpp>
#include <cluster/sync/testing/bootstrap_simulation.hpp>

#include <gtest/gtest.h>

namespace otento::sync {
namespace {

class BootstrapFaults : public ::testing::TestWithParam<BootstrapFault> {};

TEST_P(BootstrapFaults, are_noticed) {
    selected_fault = GetParam();
    uint64_t seed = 3'500;  // The rarest fault appears soon after this seed.
    while (seed < 50'000 &&
           testing::BootstrapSimulation(seed, 3 + seed % 2, 3).run(2'000).empty()) {
        ++seed;
    }
    EXPECT_LT(seed, 50'000u);
}

INSTANTIATE_TEST_SUITE_P(Each, BootstrapFaults,
                         ::testing::Values(BootstrapFault::majority_is_enough,
                                           BootstrapFault::promise_is_forgotten,
                                           BootstrapFault::cluster_is_hidden,
                                           BootstrapFault::stale_response_is_accepted));

}  // namespace
}  // namespace otento::sync
