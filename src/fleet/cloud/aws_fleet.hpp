// Reconciles a fleet on AWS: reads the ECS tasks, cluster members, Cloud Map registry and target
// group, and applies one corrective step.
#pragma once

#include <fleet/cloud/ecs_tasks.hpp>
#include <fleet/cloud/registry.hpp>
#include <fleet/cloud/target_group.hpp>
#include <fleet/cluster_client/cluster_client.hpp>
#include <fleet/reconcile/reconcile.hpp>

#include <string>

namespace otento::cloud {

struct FleetSettings {
    TasksOptions tasks{};
    std::string target_group{};  ///< ARN of the load balancer's target group.
};

/// Reads the Lambda function's settings from the environment variables that
/// deploy/aws/template.yaml sets. The error names the missing or invalid variables.
[[nodiscard]] Result<FleetSettings, std::string> read_settings(const aws::Environment& environment);

/// The result of one reconciliation step, which the Lambda function returns to its workflow.
struct Outcome {
    bool done = false;    ///< True if the fleet needs no further changes.
    uint32_t wait_s = 0;  ///< Seconds to wait before the next step, if `done` is false.
    /// Text that describes what a reconciliation step changed, why it waits, or why it failed. Its
    /// JSON field is "told".
    std::string message{};
    std::string_view code{};  ///< Name of an error in error_codes.hpp. Empty if nothing failed.
};
[[nodiscard]] std::string to_json(const Outcome& outcome);

class AwsFleet {
  public:
    /// Creates the clients for the fleet's AWS services. `pause` sleeps between retries.
    /// `credentials`, `http` and `clock` must outlive this object.
    AwsFleet(const FleetSettings& settings, const aws::Environment& environment,
             std::function<bool(uint32_t ms)> pause, aws::CredentialSource& credentials,
             aws::Http& http, const Clock& clock);

    /// Reads the fleet's current state and makes at most one change. If a service is unavailable,
    /// the outcome asks the caller to wait and try again.
    [[nodiscard]] Outcome step();

  private:
    [[nodiscard]] Result<void, std::string> act(const reconcile::Action& action);

    const FleetSettings settings_;
    const Clock& clock_;
    aws::Service ecs_;
    aws::Service cloud_map_;
    aws::Service balancers_;
    Registry registry_;
    TargetGroup targets_;
    cluster_client::ClusterClient cluster_;
};

}  // namespace otento::cloud
