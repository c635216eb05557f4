#include <fleet/machine/fleet_file.hpp>

#include <gtest/gtest.h>

#include <filesystem>
#include <fstream>

namespace otento::machine {
namespace {

Fleet example() {
    return {.nodes = {{.name = "node1",
                       .p2p_port = 30303,
                       .raft_port = 50401,
                       .http_port = 8545,
                       .binary = "/opt/otento \"1\"",
                       .process = {.pid = 12, .start_ticks = 345},
                       .started_ms = 1'700'000'000'000},
                      {.name = "node4",
                       .failed_starts = 2,
                       .leaving = true,
                       .successor = "node5",
                       .retired = true,
                       .switching = true,
                       .guarded = true,
                       .ws_port = 8546,
                       .auth_port = 8551,
                       .log_offset = 77}},
            .nodes_created = 5,
            .binary = "/opt/otento",
            .balancer = "127.0.0.1:8500",
            .page = "none",
            .wallet = "127.0.0.1:8600",
            .wallet_process = {.pid = 14, .start_ticks = 347},
            .drain_s = 5,
            .haproxy = {.pid = 13, .start_ticks = 346},
            .token = "secret",
            .flags = {"--txpool.globalslots", "5000"},
            .fixed_balancer = true,
            .fixed_page = true,
            .operator_token = "remote",
            .upgrade = {.state = Upgrade::State::rolling_back,
                        .from = "a",
                        .to = "b",
                        .error = "c",
                        .timeout_s = 9,
                        .exits = 1}};
}

TEST(FleetFile, survives_a_round_trip) {
    const auto back = from_json(to_json(example()));
    ASSERT_TRUE(back) << back.error();
    EXPECT_EQ(*back, example());
}

TEST(FleetFile, is_rejected_if_malformed) {
    EXPECT_EQ(from_json("{").error(),
              "the fleet's state file is not a JSON object: restore it from a backup");
    EXPECT_EQ(from_json("[]").error(),
              "the fleet's state file is not a JSON object: restore it from a backup");
    EXPECT_EQ(from_json(R"({"version":2})").error(),
              "the fleet's state file was written by a later release: use a newer otento-fleet");
}

TEST(FleetFile, is_for_its_owner_only) {
    char name[] = "/tmp/otento-fleet-file-XXXXXX";
    const std::string folder = mkdtemp(name);
    EXPECT_FALSE(read_fleet(folder)->has_value());
    ASSERT_TRUE(write_fleet(folder, example()));
    EXPECT_EQ(**read_fleet(folder), example());
    using std::filesystem::perms;
    EXPECT_EQ(std::filesystem::status(folder + "/fleet.json").permissions(),
              perms::owner_read | perms::owner_write);
    EXPECT_FALSE(write_fleet("/no/such/folder", example()));
    std::filesystem::remove_all(folder);
}

}  // namespace
}  // namespace otento::machine
