// The `otento-fleet` subcommands for a fleet on AWS. deploy/aws/template.yaml sets the environment
// of those that run there.
#pragma once

#include <common/base/result.hpp>
#include <fleet/fleet_commands/options.hpp>

#include <string>
#include <vector>

namespace otento::fleet_commands {

/// Runs the fleet's Lambda function, which takes one reconciliation step per event. Returns only
/// with the error that ended it.
[[nodiscard]] Result<void, std::string> run_lambda(const StopSignal& stop);

/// Runs a node inside an ECS task until a stop signal arrives, and publishes the node's state
/// changes to EventBridge.
/// @param flags  Additional flags for the node.
[[nodiscard]] Result<void, std::string> run_task(const std::vector<std::string>& flags,
                                                 const StopSignal& stop);

/// Succeeds unless ECS should replace the task whose node runs in `datadir`. See
/// cloud::health_problem() for the rules.
[[nodiscard]] Result<void, std::string> check_health(const std::string& datadir);

/// Prints the state of the CloudFormation stack named in `options.arguments`, and the operator's
/// next step. With `options.wait`, first waits until every node serves clients.
[[nodiscard]] Result<void, std::string> explain_stack(const FleetOptions& options);
/// Asks the waiting tasks of a stack that has lost all members to restore the archive.
[[nodiscard]] Result<void, std::string> restore_stack(const FleetOptions& options);
/// Asks the most advanced survivor of a stack that has lost its majority to continue alone.
[[nodiscard]] Result<void, std::string> recover_stack(const FleetOptions& options);

}  // namespace otento::fleet_commands
