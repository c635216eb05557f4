// Tests which repair handler receives each kind of database damage.
#include <cluster/health/chain_health.hpp>

#include <gtest/gtest.h>

namespace otento::health {
namespace {

struct Calls {
    std::vector<uint64_t> blocks;
    std::vector<std::string> chains;

    ChainHealth::Handlers handlers() {
        return {.repair_block = [this](uint64_t number) { blocks.push_back(number); },
                .replace_chain = [this](std::string why) { chains.push_back(std::move(why)); }};
    }
};

TEST(ChainHealth, a_damaged_block_does_not_replace_the_database) {
    ChainHealth health;
    Calls calls;
    health.set_handlers(calls.handlers());
    health.report({.block = 7, .text = "body"});
    health.report({.block = 7, .text = "body"});
    EXPECT_EQ(calls.blocks, (std::vector<uint64_t>{7, 7})) << "once for each failed read";
    EXPECT_TRUE(calls.chains.empty());
    EXPECT_EQ(health.damage(), "");
}

TEST(ChainHealth, a_database_is_replaced_once) {
    ChainHealth health;
    Calls calls;
    health.set_handlers(calls.handlers());
    health.report({.block = std::nullopt, .text = "account"});
    health.report({.block = std::nullopt, .text = "trie"});
    EXPECT_EQ(calls.chains, std::vector<std::string>{"account"});
    EXPECT_EQ(health.damage(), "account");
}

TEST(ChainHealth, earlier_damage_is_passed_to_new_handlers) {
    ChainHealth health;
    health.report({.block = 3, .text = "header"});
    health.report({.block = std::nullopt, .text = "index"});
    Calls calls;
    health.set_handlers(calls.handlers());
    EXPECT_EQ(calls.blocks, std::vector<uint64_t>{3});
    EXPECT_EQ(calls.chains, std::vector<std::string>{"index"});
    health.set_handlers({});
    health.report({.block = 4, .text = "header"});
    EXPECT_EQ(calls.blocks.size(), 1U);
}

}  // namespace
}  // namespace otento::health
