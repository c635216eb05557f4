#include <fleet/machine/node_flags.hpp>

#include <fleet/machine/node_launch.hpp>

#include <gtest/gtest.h>

#include <set>

namespace otento::machine {
namespace {

TEST(NodeFlagsTest, reads_the_spellings_that_a_node_accepts) {
    EXPECT_EQ(flag_value({"--ws.port", "1"}, {"ws.port"}), "1");
    EXPECT_EQ(flag_value({"-ws.port=1", "--wsport 2"}, {"ws.port", "wsport"}), "2");
    EXPECT_FALSE(flag_value({"--ws.port", "ws"}, {"ws"}));
}

TEST(NodeFlagsTest, rejects_values_that_nodes_cannot_share) {
    EXPECT_FALSE(check_node_flags({"--http.port=8545"}, 1));
    EXPECT_FALSE(check_node_flags({"--http.api", "eth"}, 1));
    EXPECT_TRUE(check_node_flags({"--raftport", "50400"}, 1));
    EXPECT_FALSE(check_node_flags({"--raftport", "50400"}, 2));
    EXPECT_TRUE(check_node_flags({"--authrpc", "--authrpc.port", "9000", "--ws"}, 3));
}

TEST(NodeFlagsTest, gives_every_listener_its_own_port) {
    const uint16_t named = free_port(0);
    Fleet fleet{.nodes = {{.name = "a", .http_port = 1}, {.name = "b", .http_port = 2}},
                .flags = {"--ws", "--ws.port", std::to_string(named), "--authrpc", "--authrpc.port",
                          std::to_string(named + 1)}};
    std::set<uint16_t> ports;
    for (Node& node : fleet.nodes) {
        assign_listener_ports(fleet, node);
        ports.insert({node.ws_port, node.auth_port});
    }
    EXPECT_EQ(ports.size(), 4u);
    EXPECT_EQ(fleet.nodes[0].ws_port, named);
    EXPECT_EQ(fleet.nodes[0].auth_port, named + 1);

    fleet.flags = {"--ws=false"};
    assign_listener_ports(fleet, fleet.nodes[0]);
    EXPECT_TRUE(listener_flags(fleet.nodes[0]).empty());
}

}  // namespace
}  // namespace otento::machine
