// What the subcommands of `otento-fleet` say to the fleet's host, and how they show its answers.
#pragma once

#include <apps/fleet/fleet_commands.hpp>

#include <common/jsonrpc/json.hpp>

namespace otento::apps {

/// An answer of the host; its text holds the result.
struct HostAnswer {
    jsonrpc::Document document;
    [[nodiscard]] jsonrpc::Value result() const { return *document.root().find("result"); }
};
[[nodiscard]] Result<HostAnswer, std::string> ask_host(const FleetOptions& options,
                                                       std::string_view method,
                                                       std::string_view argument = {},
                                                       std::string_view option = {});

void print_json(jsonrpc::Value value);
/// A table for people, or JSON.
[[nodiscard]] Result<void, std::string> show_status(const FleetOptions& options);

}  // namespace otento::apps
