// A node that runs as a task of ECS: what its container is told, and what it tells about itself.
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
    std::string metadata{};  ///< URL of what ECS says about the task.
    std::string genesis{};   ///< Where the genesis document lies: s3://BUCKET/KEY.
    std::string archive{};   ///< Place of the ledger's archive; empty: none.
    /// The archive's last block: a task without a chain begins with it. Empty: it does not.
    std::string restore{};
    std::string folder = "/var/lib/otento";
    uint32_t nodes = 3;  ///< Found the ledger together.
    std::string event_source = "otento";
    std::string event_type = "Otento Node State Change";
};

/// From the variables of deploy/aws/template.yaml. The error names what is missing or wrong.
[[nodiscard]] Result<TaskSettings, std::string> read_task_settings(
    const aws::Environment& environment);

struct TaskIdentity {
    std::string arn{};
    std::string host{};  ///< The address that other tasks and the balancer reach.

    /// What the registry has it under.
    [[nodiscard]] std::string id() const { return arn.substr(arn.rfind('/') + 1); }
};
[[nodiscard]] Result<TaskIdentity, std::string> read_identity(std::string metadata);

/// How the node is started, whatever became of its disk: always the same.
/// @param flags  Further ones; the last of two that are the same counts.
[[nodiscard]] std::vector<std::string> node_command_line(const TaskSettings& settings,
                                                         const TaskIdentity& identity,
                                                         const std::vector<std::string>& flags);
/// Files in the folder of settings: who else there is, the ledger's genesis document, and by which
/// token a node joins.
[[nodiscard]] std::string peer_list_file(const TaskSettings& settings);
[[nodiscard]] std::string genesis_file(const TaskSettings& settings);
[[nodiscard]] std::string token_file(const TaskSettings& settings);

/// Tells the event bus in which state a node is now; rules start the fleet's workflow on it.
/// @param state  "starting", "syncing", "in sync" or "leaving".
[[nodiscard]] Result<void, aws::Failure> announce(aws::Service& events,
                                                  const TaskSettings& settings,
                                                  const TaskIdentity& identity,
                                                  const reconcile::Entry& entry,
                                                  std::string_view state);

}  // namespace otento::cloud
