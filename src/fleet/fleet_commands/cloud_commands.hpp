// The subcommands of `otento-fleet` that AWS starts: deploy/aws/template.yaml sets their variables.
#pragma once

#include <common/base/result.hpp>
#include <fleet/fleet_commands/options.hpp>

#include <string>
#include <vector>

namespace otento::fleet_commands {

/// Answers events until the Lambda function ends. The error says why it ended.
[[nodiscard]] Result<void, std::string> run_lambda(const StopSignal& stop);

/// Runs a node until the task is told to stop, and tells the fleet how it is.
/// @param flags  Further ones of the node.
[[nodiscard]] Result<void, std::string> run_task(const std::vector<std::string>& flags,
                                                 const StopSignal& stop);

/// Succeeds if the node in `datadir` is ready and has had all old blocks at least once.
[[nodiscard]] Result<void, std::string> check_health(const std::string& datadir);

}  // namespace otento::fleet_commands
