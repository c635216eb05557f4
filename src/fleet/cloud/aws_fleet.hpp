// Reconciles a fleet on AWS: reads the ECS tasks, cluster members, Cloud Map registry and target
// group, and applies one corrective step.
#pragma once

#include <fleet/cloud/ecs_tasks.hpp>
#include <fleet/cloud/join_tokens.hpp>
#include <fleet/cloud/registry.hpp>
#include <fleet/cloud/target_group.hpp>
#include <fleet/cloud/tolerance.hpp>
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
    /// The failures that the cluster can survive. Absent if the function could not observe it.
    std::optional<Tolerance> tolerance{};
};
[[nodiscard]] std::string to_json(const Outcome& outcome);
/// Returns the JSON line that the function logs. The template derives metrics from its fields.
[[nodiscard]] std::string to_log_line(const Outcome& outcome);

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
    /// Returns the cluster's members, or nothing if no node of `tasks` knows a leader. Marks the
    /// tasks whose nodes have not joined.
    [[nodiscard]] std::optional<std::vector<reconcile::Member>> read_members(
        std::vector<reconcile::Task>& tasks, const std::vector<std::string>& tokens);
    /// Takes the next step. `read_error` describes a service that could not be read, if any.
    [[nodiscard]] Outcome advance(const reconcile::Observation& observed,
                                  const std::string& read_error);
    [[nodiscard]] Result<void, std::string> act(const reconcile::Action& action);

    const FleetSettings settings_;
    const Clock& clock_;
    aws::Service ecs_;
    aws::Service cloud_map_;
    aws::Service balancers_;
    aws::Service secrets_;
    JoinTokens tokens_;
    Registry registry_;
    TargetGroup targets_;
    cluster_client::ClusterClient cluster_;
};

}  // namespace otento::cloud
