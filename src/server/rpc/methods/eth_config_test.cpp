// Tests eth_config and eth_capabilities. round_trip_test.cpp covers the standard's own example.
#include <server/rpc/testing/fixture.hpp>

#include <gtest/gtest.h>

namespace otento::rpc {
namespace {

using testing::member;

class ConfigTest : public testing::RpcTest {};

TEST_F(ConfigTest, current_rules_without_a_scheduled_fork) {
    const std::string config = call("eth_config");
    const std::string current = member(config, "current");
    EXPECT_EQ(member(current, "activationTime"), "0");
    EXPECT_EQ(member(current, "chainId"), "\"0x7\"");
    EXPECT_EQ(member(current, "blobSchedule"),
              R"({"target":3,"max":6,"baseFeeUpdateFraction":3338477})");
    EXPECT_EQ(member(member(current, "precompiles"), "KZG_POINT_EVALUATION"),
              "\"0x000000000000000000000000000000000000000a\"");
    EXPECT_EQ(member(member(current, "precompiles"), "BLS12_G1ADD"), "absent") << "Prague's";
    EXPECT_EQ(member(current, "systemContracts"), "{}") << "our own chains have none";
    EXPECT_EQ(member(config, "next"), "null");
    EXPECT_EQ(member(config, "last"), "null");
}

TEST_F(ConfigTest, scheduled_forks_are_reported_with_their_times) {
    types::Genesis genesis = testing::test_genesis();
    genesis.config.forks.prague_time = 2000;
    genesis.config.forks.osaka_time = 3000;
    backend.chain = std::make_shared<testing::FakeChain>(genesis);
    const auto times = [this] {
        const std::string config = call("eth_config");
        std::string out;
        for (const char* key : {"current", "next", "last"}) {
            const std::string rules = member(config, key);
            out += (rules == "null" ? rules : member(rules, "activationTime")) + " ";
        }
        return out;
    };
    EXPECT_EQ(times(), "0 2000 3000 ");
    const std::string next = member(call("eth_config"), "next");
    EXPECT_NE(member(member(next, "precompiles"), "BLS12_G1ADD"), "absent");
    chain().mine({}, 1000);
    EXPECT_EQ(times(), "2000 3000 3000 ");
    EXPECT_EQ(member(call("eth_config"), "current"), next) << "fork ids included";
    chain().mine({}, 1000);
    EXPECT_EQ(times(), "3000 null null ");
}

TEST_F(ConfigTest, capabilities_name_the_oldest_of_each) {
    for (int i = 0; i < 5; ++i) {
        chain().mine({});
    }
    const std::string whole = call("eth_capabilities");
    EXPECT_EQ(member(member(whole, "head"), "number"), "\"0x5\"");
    for (const char* key : {"state", "tx", "logs", "receipts", "blocks"}) {
        EXPECT_EQ(member(whole, key), R"({"disabled":false,"oldestBlock":"0x0"})") << key;
    }
    for (uint64_t number = 0; number < 3; ++number) {
        chain().prune_state(number);
    }
    chain().lack_blocks_below(2);
    const std::string partial = call("eth_capabilities");
    EXPECT_EQ(member(partial, "state"), R"({"disabled":false,"oldestBlock":"0x3"})");
    EXPECT_EQ(member(partial, "receipts"), R"({"disabled":false,"oldestBlock":"0x2"})");
}

}  // namespace
}  // namespace otento::rpc
