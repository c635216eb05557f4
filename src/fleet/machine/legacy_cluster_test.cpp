#include <fleet/machine/legacy_cluster.hpp>

#include <gtest/gtest.h>

namespace otento::machine {
namespace {

TEST(LegacyCluster, is_converted_to_a_fleet) {
    const auto fleet = from_legacy_json(
        R"({"raftblocktime":50,"flags":["--cache","64"],"anyPorts":false,"nodes":[)"
        R"({"name":"node1","raftId":1,"datadir":"/x/node1","p2pPort":30303,"raftPort":50401,)"
        R"("rpcPort":8545,"enode":"enode://a@127.0.0.1:30303","pid":0},)"
        R"({"name":"other","raftId":4,"datadir":"/x/other","p2pPort":30305,"raftPort":50403,)"
        R"("rpcPort":8549}]})");
    ASSERT_TRUE(fleet) << fleet.error();
    EXPECT_EQ(fleet->nodes_created, 2u);
    EXPECT_EQ(fleet->initial_members, 2u);
    EXPECT_EQ(fleet->block_time_ms, 50u);
    EXPECT_EQ(fleet->flags, (std::vector<std::string>{"--cache", "64"}));
    const Node expected{.name = "other", .p2p_port = 30305, .raft_port = 50403, .http_port = 8549};
    EXPECT_EQ(fleet->nodes[1], expected);
}

TEST(LegacyCluster, is_rejected_if_malformed) {
    for (const char* useless :
         {"", "{}", "[]", R"({"nodes":[{}]})", R"({"nodes":[{"name":"a"}]})"}) {
        EXPECT_FALSE(from_legacy_json(useless)) << useless;
    }
}

}  // namespace
}  // namespace otento::machine
