// otento-fleet health: the health check of an ECS task. During a deployment, ECS stops an old task
// once the new one passes this check. ECS also replaces a task that fails it, and deletes its disk.
#include <fleet/fleet_commands/cloud_commands.hpp>

#include <fleet/cloud/task_policy.hpp>

#include <fmt/core.h>

#include <filesystem>
#include <fstream>

namespace otento::fleet_commands {

Result<void, std::string> check_health(const std::string& datadir) {
    std::error_code error;
    // A restore of a large state, or without a snapshot, can take longer than any grace period.
    if (!std::filesystem::exists(cloud::restore_marker(datadir), error)) {
        TRY(const cluster_client::NodeStatus node, cluster_client::query_node(datadir));
        const std::string marker = cloud::complete_marker(datadir);
        std::string problem = cloud::health_problem(node, std::filesystem::exists(marker, error));
        if (!problem.empty()) {
            return Err(std::move(problem));
        }
        std::ofstream(marker).close();
    }
    fmt::print("healthy\n");
    return {};
}

}  // namespace otento::fleet_commands
