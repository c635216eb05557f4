// Tests that all EVM execution modes agree on a fixed set of random programs. The fuzz target
// fuzz_evm_ways extends this test.
#include <ledger/evm/testing/ways.hpp>

#include <ledger/evm/opcodes.hpp>

#include <common/base/random.hpp>

#include <gtest/gtest.h>

namespace otento::evm::testing {
namespace {

TEST(Ways, agree_on_random_programs) {
    constexpr uint64_t SEEDS = 4000;
    Ways ways;
    for (uint64_t seed = 0; seed < SEEDS; ++seed) {
        Random random{seed};
        Bytes choices(20 + random.below(400));
        for (uint8_t& byte : choices) {
            byte = static_cast<uint8_t>(random.below(256));
        }
        ASSERT_EQ(ways.difference(scenario_of(choices)), "") << "seed " << seed;
    }
    // Enough programs must succeed, or the comparison proves little.
    EXPECT_GT(ways.successes(), SEEDS / 8);
    for (unsigned op = 0; op < 256; ++op) {
        const std::string_view name = opcode_name(static_cast<uint8_t>(op));
        EXPECT_TRUE(ways.opcodes_run().test(op) || name.empty()) << name;
    }
}

}  // namespace
}  // namespace otento::evm::testing
