// Lists the tasks of an ECS service in the form that the reconciler uses, and protects tasks.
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

/// Returns the number of tasks that the service should run.
[[nodiscard]] Result<uint32_t, aws::Failure> desired_count(aws::Service& ecs,
                                                           const TasksOptions& options);

/// Prevents deployments and scale-in from stopping `task` for the next `minutes`. 0 ends the
/// protection.
[[nodiscard]] Result<void, aws::Failure> protect_task(aws::Service& ecs,
                                                      const TasksOptions& options,
                                                      const std::string& task, uint32_t minutes);

}  // namespace otento::cloud
