#include <ledger/chain/chain_rules.hpp>

#include <ledger/chain/testing/fixture.hpp>

#include <gtest/gtest.h>

namespace otento::chain {
namespace {

TEST(RulesDigest, ignores_settings_that_do_not_decide_validity) {
    types::ChainConfig config = chain::testing::genesis().config;
    const Hash before = rules_digest(config);
    config.tx_size_max /= 2;
    config.classic.upgrade_known = true;
    EXPECT_EQ(rules_digest(config), before);
    config.code_size_steps.push_back({.block = 9, .bytes_max = 65'536});
    EXPECT_NE(rules_digest(config), before);
}

}  // namespace
}  // namespace otento::chain
