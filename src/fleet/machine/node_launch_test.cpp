#include <fleet/machine/node_launch.hpp>

#include <gtest/gtest.h>

#include <arpa/inet.h>
#include <netinet/in.h>
#include <sys/socket.h>
#include <unistd.h>

#include <chrono>
#include <filesystem>
#include <fstream>
#include <thread>

namespace otento::machine {
namespace {

int listen_at(uint16_t port) {
    const int out = ::socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0);
    sockaddr_in address{};
    address.sin_family = AF_INET;
    address.sin_port = htons(port);
    address.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
    EXPECT_EQ(::bind(out, reinterpret_cast<const sockaddr*>(&address), sizeof address), 0);
    EXPECT_EQ(::listen(out, 1), 0);
    return out;
}

TEST(NodeLaunch, a_killed_node_gets_its_ports_back_once_they_are_released) {
    Fleet fleet;
    Node node{.name = "node1",
              .p2p_port = free_port(0),
              .raft_port = free_port(0),
              .http_port = free_port(0)};
    const uint16_t before = node.p2p_port;
    const int socket = listen_at(before);
    std::jthread ending([socket] {
        std::this_thread::sleep_for(std::chrono::milliseconds(100));
        ::close(socket);
    });
    EXPECT_TRUE(keep_free_ports(fleet, node));
    EXPECT_EQ(node.p2p_port, before);
}

TEST(NodeLaunch, starting_a_node_does_not_overwrite_the_token_that_another_is_reading) {
    char name[] = "/tmp/otento-node-line-XXXXXX";
    const std::string folder = mkdtemp(name);
    ASSERT_TRUE(start_node(folder, {.token = "first"}, {.name = "node4", .binary = "true"}));
    std::ifstream reader(folder + "/join.token");
    ASSERT_TRUE(start_node(folder, {.token = "second"}, {.name = "node5", .binary = "true"}));
    std::string token;
    reader >> token;
    EXPECT_EQ(token, "first");
    std::filesystem::remove_all(folder);
}

}  // namespace
}  // namespace otento::machine
