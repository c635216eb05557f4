// The `otento-fleet` subcommands that run on AWS. deploy/aws/template.yaml sets their environment.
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

/// Succeeds if the node in `datadir` is ready and has finished downloading the chain's history.
/// Blocks that go missing after the first complete download do not fail the check.
[[nodiscard]] Result<void, std::string> check_health(const std::string& datadir);

}  // namespace otento::fleet_commands
