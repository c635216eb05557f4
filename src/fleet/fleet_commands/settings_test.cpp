#include <fleet/fleet_commands/settings.hpp>

#include <gtest/gtest.h>

namespace otento::fleet_commands {
namespace {

using Strings = std::vector<std::string>;

TEST(FleetSettings, rejects_malformed_addresses_and_unshareable_node_flags) {
    EXPECT_TRUE(check_settings({}, 3));
    EXPECT_TRUE(check_settings({.balancer = "none", .page = "none"}, 3));
    for (const char* address : {"8500", "localhost:", "localhost:0", "localhost:85x"}) {
        EXPECT_FALSE(check_settings({.balancer = address}, 3)) << address;
        EXPECT_FALSE(check_settings({.page = address}, 3)) << address;
    }
    EXPECT_TRUE(check_settings({.arguments = {"--raftport", "1"}}, 1));
    EXPECT_FALSE(check_settings({.arguments = {"--raftport", "1"}}, 3));
}

TEST(FleetSettings, changes_only_the_settings_on_the_command_line) {
    machine::Fleet fleet{.balancer = "127.0.0.1:1", .drain_s = 5};
    const machine::Fleet before = fleet;
    EXPECT_EQ(apply_settings({}, fleet), Strings{});
    EXPECT_EQ(fleet, before);

    const FleetOptions options{.balancer = "none", .given = {"balancer"}};
    EXPECT_EQ(apply_settings(options, fleet), Strings{"--balancer"});
    EXPECT_EQ(fleet.balancer, "");
    EXPECT_TRUE(fleet.fixed_balancer);
    EXPECT_EQ(fleet.drain_s, 5U);
    EXPECT_EQ(apply_settings(options, fleet), Strings{});
}

TEST(FleetSettings, new_node_flags_release_the_optional_ports) {
    machine::Fleet fleet{.nodes = {{.name = "node1", .ws_port = 1, .auth_port = 2}}};
    EXPECT_EQ(apply_settings({.arguments = {"--ws"}}, fleet).size(), 1U);
    EXPECT_EQ(fleet.flags, Strings{"--ws"});
    EXPECT_EQ(fleet.nodes[0].ws_port, 0);
    EXPECT_EQ(fleet.nodes[0].auth_port, 0);
}

TEST(FleetSettings, reports_flags_without_effect) {
    const FleetOptions options{.operator_token = "all",
                               .given = {"drain-seconds", "raftblocktime"}};
    EXPECT_EQ(ineffective_settings(options, {.balancer = "127.0.0.1:1"}), Strings{});
    EXPECT_EQ(ineffective_settings(options, {.flags = {"--raftblocktime", "9"}}).size(), 3U);
}

}  // namespace
}  // namespace otento::fleet_commands
