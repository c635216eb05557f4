// A fleet on AWS: one look at tasks, members, registry and target group, and the next step.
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
    std::string target_group{};  ///< ARN.
};

/// From the variables of deploy/aws/template.yaml. The error names what is missing or wrong.
[[nodiscard]] Result<FleetSettings, std::string> read_settings(const aws::Environment& environment);

/// What became of one look.
struct Outcome {
    bool done = false;        ///< All agree.
    uint32_t wait_s = 0;      ///< When to look again, if not.
    std::string message{};    ///< What was done, or is waited for.
    std::string_view code{};  ///< Name of an error in error_codes.hpp. Empty if nothing failed.
};
[[nodiscard]] std::string to_json(const Outcome& outcome);

class AwsFleet {
  public:
    /// @param credentials, http, clock  Outlive this.
    AwsFleet(const FleetSettings& settings, const aws::Environment& environment,
             std::function<bool(uint32_t ms)> pause, aws::CredentialSource& credentials,
             aws::Http& http, const Clock& clock);

    /// Looks once and takes one step. What does not answer is waited for.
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
