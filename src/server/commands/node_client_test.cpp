#include <server/commands/node_client.hpp>

#include <gtest/gtest.h>

namespace otento::commands {
namespace {

TEST(NodeClient, an_explicit_endpoint_wins_over_the_data_directory) {
    config::CommandLine line;
    EXPECT_FALSE(endpoint_of(line));
    line.options.datadir = "/data";
    EXPECT_EQ(endpoint_of(line).value(), "/data/" + line.options.ipc_path);
    line.positional = {"other.ipc"};
    EXPECT_EQ(endpoint_of(line).value(), "other.ipc");
}

}  // namespace
}  // namespace otento::commands
