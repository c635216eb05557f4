// otento-fleet health: the health check of an ECS task. During a deployment, ECS stops an old task
// once the new one passes this check.
#include <fleet/fleet_commands/cloud_commands.hpp>

#include <fleet/cluster_client/cluster_client.hpp>

#include <fmt/core.h>

#include <filesystem>
#include <fstream>

namespace otento::fleet_commands {

Result<void, std::string> check_health(const std::string& datadir) {
    TRY(const cluster_client::NodeStatus node, cluster_client::query_node(datadir));
    if (!node.ready) {
        return Err("the node is not ready: " + node.reason);
    }
    // Only a new node must be complete. One that fetches blocks again later, after damage for
    // example, still holds data that the cluster needs, so ECS must not replace it.
    const std::string marker = datadir + "/blocks-complete";
    std::error_code error;
    if (node.missing_blocks == 0) {
        std::ofstream(marker).close();
    } else if (!std::filesystem::exists(marker, error)) {
        return Err(fmt::format("the node is new and still has to fetch {} old blocks",
                               node.missing_blocks));
    }
    fmt::print("healthy\n");
    return {};
}

}  // namespace otento::fleet_commands
