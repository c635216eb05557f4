// What the subcommands of `otento-fleet` say to the fleet's host, and how they show its answers.
#pragma once

#include <fleet/fleet_commands/commands.hpp>

#include <common/jsonrpc/json.hpp>

namespace otento::fleet_commands {

/// An answer of the host; its text holds the result.
struct HostResponse {
    jsonrpc::Document document;
    [[nodiscard]] jsonrpc::Value result() const { return *document.root().find("result"); }
};
[[nodiscard]] Result<HostResponse, std::string> call_host(const FleetOptions& options,
                                                          std::string_view method,
                                                          std::string_view argument = {},
                                                          std::string_view option = {});

void print_json(jsonrpc::Value value);

}  // namespace otento::fleet_commands
