// Goal: prove that the bootstrap simulation can fail. Method: build it again with deliberate
// faults, each of which must eventually produce two clusters.
#include <cluster/sync/founding_fault.hpp>
#include <cluster/sync/testing/founding_world.hpp>

#include <gtest/gtest.h>

namespace otento::sync {
namespace {

class FoundingFaults : public ::testing::TestWithParam<FoundingFault> {};

TEST_P(FoundingFaults, are_noticed) {
    selected_fault = GetParam();
    uint64_t seed = 3'500;  // The rarest fault appears soon after this seed.
    while (seed < 50'000 && testing::FoundingWorld(seed, 3 + seed % 2, 3).run(2'000).empty()) {
        ++seed;
    }
    EXPECT_LT(seed, 50'000u);
}

INSTANTIATE_TEST_SUITE_P(Each, FoundingFaults,
                         ::testing::Values(FoundingFault::majority_is_enough,
                                           FoundingFault::promise_is_forgotten,
                                           FoundingFault::ledger_is_hidden,
                                           FoundingFault::late_answer_is_believed));

}  // namespace
}  // namespace otento::sync
