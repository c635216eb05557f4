// Calls the control API of the fleet's host process on behalf of the subcommands.
#pragma once

#include <fleet/fleet_commands/commands.hpp>

#include <common/jsonrpc/json.hpp>

namespace otento::fleet_commands {

/// A successful JSON-RPC response from the fleet's host process.
struct HostResponse {
    jsonrpc::Document document;
    [[nodiscard]] jsonrpc::Value result() const { return *document.root().find("result"); }
};
/// Calls `method` of the fleet's host process with up to two string parameters, and omits empty
/// ones. Fails if no host process runs or if it returns an error.
[[nodiscard]] Result<HostResponse, std::string> call_host(const FleetOptions& options,
                                                          std::string_view method,
                                                          std::string_view argument = {},
                                                          std::string_view option = {});

void print_json(jsonrpc::Value value);

}  // namespace otento::fleet_commands
