// The tasks of an ECS service, as reconcile sees them.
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
    std::string cluster{};  ///< Name or ARN.
    std::string service{};  ///< Whose tasks are nodes.
};

/// Running ones, and those that have ended within the hour.
[[nodiscard]] Result<std::vector<reconcile::Task>, aws::Failure> list_tasks(
    aws::Service& ecs, const TasksOptions& options);

}  // namespace otento::cloud
