// The subcommands of `otento-fleet` that AWS starts: deploy/aws/template.yaml sets their variables.
#pragma once

#include <common/base/result.hpp>

#include <string>
#include <vector>

namespace otento::apps {

/// Answers events until the Lambda function ends. The error says why it ended.
[[nodiscard]] Result<void, std::string> run_lambda();

/// Runs a node until the task is told to stop, and tells the fleet how it is.
/// @param flags  Further ones of the node.
[[nodiscard]] Result<void, std::string> run_task(const std::vector<std::string>& flags);

/// Succeeds if the node in `datadir` is ready and has had all old blocks at least once.
[[nodiscard]] Result<void, std::string> check_health(const std::string& datadir);

}  // namespace otento::apps
