// Who hears of damage in the chain's database.
#include <cluster/health/chain_health.hpp>

#include <gtest/gtest.h>

namespace otento::health {
namespace {

struct Heard {
    std::vector<uint64_t> blocks;
    std::vector<std::string> chains;

    ChainHealth::Care care() {
        return {.repair_block = [this](uint64_t number) { blocks.push_back(number); },
                .replace_chain = [this](std::string why) { chains.push_back(std::move(why)); }};
    }
};

TEST(ChainHealth, a_damaged_block_does_not_condemn_the_database) {
    ChainHealth health;
    Heard heard;
    health.hand_to(heard.care());
    health.hear({.block = 7, .text = "body"});
    health.hear({.block = 7, .text = "body"});
    EXPECT_EQ(heard.blocks, (std::vector<uint64_t>{7, 7})) << "each time somebody asks";
    EXPECT_TRUE(heard.chains.empty());
    EXPECT_EQ(health.damage(), "");
}

TEST(ChainHealth, a_database_is_replaced_once) {
    ChainHealth health;
    Heard heard;
    health.hand_to(heard.care());
    health.hear({.block = std::nullopt, .text = "account"});
    health.hear({.block = std::nullopt, .text = "trie"});
    EXPECT_EQ(heard.chains, std::vector<std::string>{"account"});
    EXPECT_EQ(health.damage(), "account");
}

TEST(ChainHealth, what_is_met_before_anybody_cares_is_passed_on) {
    ChainHealth health;
    health.hear({.block = 3, .text = "header"});
    health.hear({.block = std::nullopt, .text = "index"});
    Heard heard;
    health.hand_to(heard.care());
    EXPECT_EQ(heard.blocks, std::vector<uint64_t>{3});
    EXPECT_EQ(heard.chains, std::vector<std::string>{"index"});
    health.hand_to({});
    health.hear({.block = 4, .text = "header"});
    EXPECT_EQ(heard.blocks.size(), 1U);
}

}  // namespace
}  // namespace otento::health
