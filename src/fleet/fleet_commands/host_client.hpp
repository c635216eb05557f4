// Calls the control API of the fleet's host process on behalf of the subcommands.
#pragma once

#include <fleet/fleet_commands/commands.hpp>

#include <common/client/call.hpp>

namespace otento::fleet_commands {

/// Calls `method` of the fleet's host process with up to two string parameters, and omits empty
/// ones. Fails if no host process runs or if it returns an error.
[[nodiscard]] Result<client::Response, std::string> call_host(const FleetOptions& options,
                                                              std::string_view method,
                                                              std::string_view argument = {},
                                                              std::string_view option = {});

void print_json(jsonrpc::Value value);

}  // namespace otento::fleet_commands
