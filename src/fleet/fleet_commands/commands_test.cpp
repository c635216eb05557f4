// Runs the commands against a fake host process that returns a scripted series of statuses.
#include <fleet/fleet_commands/commands.hpp>

#include <common/net/ipc_server.hpp>
#include <fleet/fleet_commands/wait.hpp>
#include <fleet/machine/control.hpp>
#include <fleet/machine/fleet_file.hpp>

#include <fmt/core.h>
#include <gtest/gtest.h>

#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <mutex>

namespace otento::fleet_commands {
namespace {

std::string status_with_node(std::string_view state, std::string_view target, int pid = 7) {
    return fmt::format(
        R"({{"balancer":"b","nodes":[{{"name":"node1","state":"{}","target":"{}","pid":{}}}]}})",
        state, target, pid);
}

std::string status_with_exits(int exits) {
    return fmt::format(R"({{"failures":[{{"name":"node1","exits":{},"cause":"has no disk"}}],)"
                       R"("nodes":[{{"name":"node1","state":"ended"}}]}})",
                       exits);
}

class FleetCommandsTest : public ::testing::Test {
  protected:
    void SetUp() override {
        options_.folder = ::testing::TempDir() + "otento-fleet-commands-XXXXXX";
        ASSERT_NE(::mkdtemp(options_.folder.data()), nullptr);
        options_.stop.pause_ms = [](uint32_t) { return true; };
    }
    void TearDown() override {
        if (host_) {
            host_->stop(0);
        }
        std::filesystem::remove_all(options_.folder);
    }

    /// Starts a fake host process that returns `statuses` in order and then repeats the last one.
    void start_fake_host(std::vector<std::string> statuses) {
        host_ = *net::IpcServer::start(
            {.path = machine::socket_of(options_.folder)},
            [this, statuses](const auto&, std::string request, const net::MessageRespond& respond) {
                const std::lock_guard lock(mutex_);
                std::string result = "true";
                if (request.contains("fleet_status")) {
                    result = statuses[std::min(polls_++, statuses.size() - 1)];
                } else {
                    changes_.push_back(std::move(request));
                }
                respond(R"({"jsonrpc":"2.0","id":1,"result":)" + result + "}");
            });
    }
    size_t polls() {
        const std::lock_guard lock(mutex_);
        return polls_;
    }

    FleetOptions options_;
    std::mutex mutex_;
    size_t polls_ = 0;
    std::vector<std::string> changes_;
    std::unique_ptr<net::IpcServer> host_;
};

TEST_F(FleetCommandsTest, waits_until_the_node_is_in_sync_and_receives_clients) {
    start_fake_host({status_with_node("starting", ""), status_with_node("in sync", "checked"),
                     status_with_node("in sync", "serving")});
    EXPECT_TRUE(wait_for_fleet(options_, 10, {}));
    EXPECT_EQ(polls(), 3U);
}

TEST_F(FleetCommandsTest, stops_waiting_only_for_an_exit_that_happens_during_the_wait) {
    start_fake_host({status_with_exits(5), status_with_exits(5), status_with_exits(6)});
    EXPECT_TRUE(wait_for_fleet(options_, 10, {}).error().contains("has no disk"));
    EXPECT_EQ(polls(), 3U);
}

TEST_F(FleetCommandsTest, stops_waiting_on_a_signal) {
    start_fake_host({status_with_node("starting", "")});
    options_.stop.pause_ms = [](uint32_t) { return false; };
    EXPECT_FALSE(wait_for_fleet(options_, 10, {}));
    EXPECT_EQ(polls(), 1U);
}

TEST_F(FleetCommandsTest, restart_waits_for_a_new_process) {
    const std::string before = status_with_node("in sync", "serving");
    start_fake_host({before, before, before, status_with_node("in sync", "serving", 8)});
    options_.arguments = {"node1"};
    options_.wait = true;
    EXPECT_TRUE(restart_node(options_));
    EXPECT_EQ(polls(), 5U);  // The last poll prints the status.
    const std::lock_guard lock(mutex_);
    ASSERT_EQ(changes_.size(), 1U);
    EXPECT_TRUE(changes_[0].contains(R"("method":"fleet_restart","params":["node1"])"));
}

TEST_F(FleetCommandsTest, only_add_works_without_a_node_name) {
    start_fake_host({status_with_node("in sync", "serving")});
    options_.json = true;
    EXPECT_FALSE(drain_node(options_));
    EXPECT_FALSE(replace_node(options_));
    EXPECT_FALSE(restart_node(options_));
    EXPECT_EQ(polls(), 0U);
    EXPECT_TRUE(add_node(options_));
}

TEST_F(FleetCommandsTest, status_explains_how_to_start_a_missing_fleet) {
    EXPECT_TRUE(show_status(options_).error().contains("otento-fleet up"));
}

TEST_F(FleetCommandsTest, token_needs_a_fleet_and_its_secret) {
    EXPECT_FALSE(print_operator_token(options_));
    ASSERT_TRUE(machine::write_fleet(options_.folder, {}));
    EXPECT_FALSE(print_operator_token(options_));
    std::ofstream(options_.folder + "/jwtsecret") << std::string(64, 'a');
    EXPECT_TRUE(print_operator_token(options_));
}

TEST(FleetUpgradeText, describes_only_running_and_failed_upgrades) {
    const auto describe = [](std::string_view state) {
        const auto status = jsonrpc::parse(fmt::format(
            R"({{"upgrade":{{"state":"{}","from":"old","to":"new","error":"why"}}}})", state));
        return describe_upgrade(status->root());
    };
    EXPECT_EQ(describe("done"), "");
    EXPECT_EQ(describe("running"), "the upgrade to new is running");
    EXPECT_EQ(describe("rolledBack"), "the upgrade to new failed and was rolled back to old: why");
}

}  // namespace
}  // namespace otento::fleet_commands
