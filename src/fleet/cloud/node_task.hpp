// Support for a node that runs as an ECS task: its settings, its command line and its state events.
// https://docs.aws.amazon.com/AmazonECS/latest/developerguide/task-metadata-endpoint-v4-fargate.html
#pragma once

#include <common/aws/service.hpp>
#include <fleet/cloud/fleet_names.hpp>
#include <fleet/reconcile/observation.hpp>

#include <string>
#include <string_view>
#include <vector>

namespace otento::cloud {

struct TaskSettings {
    FleetNames fleet{};
    std::string metadata{};  ///< URL of the ECS task metadata endpoint.
    std::string genesis{};   ///< Location of the genesis file, as s3://BUCKET/KEY.
    std::string archive{};   ///< Location of the chain's archive. Empty disables archiving.
    /// Block number at which the chain's backup archive must end to be restored without a request
    /// from the operator. The task restores only if no member runs. Empty disables this.
    std::string restore{};
    /// Domain of the ledger's transparency log. If it is set, the node serves proofs to clients,
    /// and the task gives it the checkpoints that appear in the archive.
    std::string attest_domain{};
    /// Location of the tasks' reports and the operator's requests, as s3://BUCKET/PREFIX. Empty
    /// disables both.
    std::string control{};
    /// The task's ECS cluster and service. If they are empty, the task neither protects itself nor
    /// adapts the number of voters to the service's size.
    std::string cluster{};
    std::string service{};
    /// The archiver's --snapshot-bytes. 0 selects the archiver's default.
    uint32_t snapshot_bytes = 0;
    uint32_t report_s = 60;  ///< Seconds between two reports of an unchanged state.
    std::string folder = "/var/lib/otento";
    uint32_t nodes = 3;  ///< Number of nodes that bootstrap the cluster together.
    std::string event_source = "otento";
    std::string event_type = "Otento Node State Change";
};

/// Reads a node task's settings from the environment variables that deploy/aws/template.yaml sets.
/// The error names the missing or invalid variables.
[[nodiscard]] Result<TaskSettings, std::string> read_task_settings(
    const aws::Environment& environment);

struct TaskIdentity {
    std::string arn{};
    std::string host{};  ///< IP address at which other tasks and the load balancer reach this task.

    /// Returns the task ID, which is the last part of the ARN and the task's key in the registry.
    [[nodiscard]] std::string id() const { return arn.substr(arn.rfind('/') + 1); }
};
[[nodiscard]] Result<TaskIdentity, std::string> read_identity(std::string metadata);

/// Returns the command line that starts the task's node. It is the same whether or not the node
/// already has data.
/// @param flags  Additional node flags. They come last, so they override the defaults.
[[nodiscard]] std::vector<std::string> node_command_line(const TaskSettings& settings,
                                                         const TaskIdentity& identity,
                                                         const std::vector<std::string>& flags);
/// Returns the path of the file that lists the other nodes' addresses for --join.
[[nodiscard]] std::string peer_list_file(const TaskSettings& settings);
/// Returns the path at which the task stores the downloaded genesis file.
[[nodiscard]] std::string genesis_file(const TaskSettings& settings);
/// Returns the path of the file that holds the join token which the node accepts.
[[nodiscard]] std::string token_file(const TaskSettings& settings);
/// Returns the path of the file that holds the join token which the node presents. It differs from
/// the accepted one while the token is being rotated.
[[nodiscard]] std::string presented_token_file(const TaskSettings& settings);

/// Publishes the node's state to EventBridge, where a rule starts the fleet's reconciliation
/// workflow.
/// @param state  "starting", "syncing", "in sync" or "leaving".
[[nodiscard]] Result<void, aws::Failure> announce(aws::Service& events,
                                                  const TaskSettings& settings,
                                                  const TaskIdentity& identity,
                                                  const reconcile::Entry& entry,
                                                  std::string_view state);

}  // namespace otento::cloud
