// Lists the tasks of an ECS service in the form that the reconciler uses.
// https://docs.aws.amazon.com/AmazonECS/latest/APIReference/API_DescribeTasks.html
#pragma once

#include <common/aws/service.hpp>
#include <fleet/cloud/fleet_names.hpp>
#include <fleet/reconcile/observation.hpp>

#include <string>
#include <vector>

namespace otento::cloud {

struct TasksOptions {
    FleetNames fleet{};
    std::string cluster{};  ///< Name or ARN of the ECS cluster.
    std::string service{};  ///< Name of the ECS service whose tasks run the nodes.
};

/// Returns the service's running tasks and those that stopped within the last hour. Omits tasks
/// that have no IP address.
[[nodiscard]] Result<std::vector<reconcile::Task>, aws::Failure> list_tasks(
    aws::Service& ecs, const TasksOptions& options);

}  // namespace otento::cloud
