// Calls the control API of a real Host whose nodes cannot start, and checks the error codes.
#include <fleet/machine/host.hpp>

#include <common/client/call.hpp>

#include <fmt/core.h>
#include <gtest/gtest.h>

#include <cstdlib>
#include <filesystem>
#include <thread>

namespace otento::machine {
namespace {

class HostControlTest : public ::testing::Test {
  protected:
    void SetUp() override { ASSERT_NE(::mkdtemp(folder_.data()), nullptr); }
    void TearDown() override {
        if (host_.joinable()) {
            EXPECT_EQ(code_of("fleet_down"), "");
            host_.join();
        }
        std::filesystem::remove_all(folder_);
    }

    /// Starts a host with one node, and waits until it responds.
    void start_host(std::vector<std::string> flags = {}) {
        const Fleet fleet{.nodes = {{.name = "node1"}},
                          .nodes_created = 1,
                          .binary = folder_ + "/missing",
                          .page = "none",
                          .any_ports = true,
                          .flags = std::move(flags)};
        host_ = std::thread(
            [this, fleet] { EXPECT_TRUE(Host(folder_, fleet).run([] { return false; })); });
        for (int i = 0; i < 1'000 && code_of("fleet_status") == "no response"; ++i) {
            std::this_thread::sleep_for(std::chrono::milliseconds(10));
        }
    }

    /// Calls `method` and returns the stable code of its error, or an empty string on success.
    std::string code_of(std::string_view method, std::string_view argument = {}) {
        const auto response = client::call(*client::make_ipc_transport(socket_of(folder_), {}),
                                           method, fmt::format(R"("{}")", argument));
        if (response || response.error().transport) {
            return response ? "" : "no response";
        }
        EXPECT_EQ(response.error().code, jsonrpc::SERVER_ERROR);
        EXPECT_FALSE(response.error().message.contains("without a message"));
        return response.error().stable_code;
    }

    std::string folder_ = ::testing::TempDir() + "otento-host-XXXXXX";
    std::thread host_;
};

TEST_F(HostControlTest, rejects_invalid_requests_with_stable_codes) {
    start_host();
    EXPECT_EQ(code_of("fleet_unknown"), "FLEET_UNKNOWN_METHOD");
    for (const char* method : {"fleet_restart", "fleet_drain", "fleet_replace"}) {
        EXPECT_EQ(code_of(method, "node9"), "FLEET_NODE_NOT_FOUND") << method;
    }
    EXPECT_EQ(code_of("fleet_add", "a b"), "FLEET_INVALID_NODE_NAME");
    EXPECT_EQ(code_of("fleet_add", "node1"), "FLEET_NODE_NAME_IN_USE");
    EXPECT_EQ(code_of("fleet_drain", "node1"), "FLEET_LAST_NODE");
    EXPECT_EQ(code_of("fleet_upgrade", folder_ + "/missing"), "FLEET_INVALID_BINARY");
    EXPECT_EQ(code_of("fleet_replace", "node1"), "");
    EXPECT_EQ(code_of("fleet_replace", "node1"), "FLEET_NODE_LEAVING");
}

TEST_F(HostControlTest, rejects_a_second_node_if_the_node_flags_cannot_be_shared) {
    start_host({"--nodekeyhex", "01"});
    EXPECT_EQ(code_of("fleet_add"), "FLEET_NODE_FLAGS_CONFLICT");
}

TEST_F(HostControlTest, reports_a_file_that_it_cannot_write) {
    start_host();
    std::error_code error;  // The host may have a temporary file of this name for a moment.
    while (!std::filesystem::create_directory(folder_ + "/nodes.txt.new", error)) {
    }
    EXPECT_EQ(code_of("fleet_add"), "FLEET_STATE_WRITE_FAILED");
}

TEST_F(HostControlTest, reports_a_full_request_queue) {
    Inbox<ControlRequest> requests(1);
    ASSERT_TRUE(requests.try_push({}));
    const auto control = Control::open(folder_, requests);
    EXPECT_EQ(code_of("fleet_status"), "FLEET_HOST_BUSY");
}

}  // namespace
}  // namespace otento::machine
