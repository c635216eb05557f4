#include <tools/migrate/rule_overrides.hpp>

#include <gtest/gtest.h>

namespace otento::migrate {
namespace {

TEST(RuleOverrides, set_the_block_of_the_goquorum_upgrade) {
    types::ChainConfig config;
    ASSERT_TRUE(override_rules(config, "mixed:70", {}).has_value());
    EXPECT_TRUE(config.classic.upgrade_known);
    EXPECT_EQ(config.classic.upgrade_block, 70);
    ASSERT_TRUE(override_rules(config, "auto", {}).has_value());
    EXPECT_EQ(config.classic.upgrade_block, 70);
    ASSERT_TRUE(override_rules(config, "q19plus", {}).has_value());
    EXPECT_EQ(config.classic.upgrade_block, 0);
    ASSERT_TRUE(override_rules(config, "q1818", {}).has_value());
    EXPECT_FALSE(config.classic.upgrade_block.has_value());
    EXPECT_TRUE(detects_rules("mixed"));
    EXPECT_FALSE(detects_rules("mixed:70"));
}

TEST(RuleOverrides, set_the_contract_size_limits) {
    types::ChainConfig config;
    ASSERT_TRUE(override_rules(config, "auto", {"0:24", "100:32"}).has_value());
    EXPECT_EQ(config.code_size_max, 24 * 1024);
    ASSERT_EQ(config.code_size_steps.size(), 1);
    EXPECT_EQ(config.code_size_steps[0].block, 100);
    EXPECT_EQ(config.code_size_steps[0].bytes_max, 32 * 1024);
}

TEST(RuleOverrides, reject_invalid_values) {
    types::ChainConfig config;
    EXPECT_FALSE(override_rules(config, "mixed:x", {}).has_value());
    for (const char* const entry : {"32", "5:23", "5:129", "x:32"}) {
        EXPECT_FALSE(override_rules(config, "auto", {entry}).has_value()) << entry;
    }
    EXPECT_FALSE(override_rules(config, "auto", {"9:32", "5:64"}).has_value());
}

}  // namespace
}  // namespace otento::migrate
