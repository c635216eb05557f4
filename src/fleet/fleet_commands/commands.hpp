// The `otento-fleet` subcommands that work on the local machine. Each prints its result to standard
// output and returns any error as a message for the user.
#pragma once

#include <common/base/result.hpp>
#include <fleet/fleet_commands/options.hpp>

#include <string>

namespace otento::fleet_commands {

/// Returns the absolute path of the node program, or an error if that file is not executable.
[[nodiscard]] Result<std::string, std::string> node_program(const FleetOptions& options);

/// Creates the fleet if necessary, starts it, and waits until every node serves clients.
[[nodiscard]] Result<void, std::string> fleet_up(const FleetOptions& options);
/// Stops all processes of the fleet and keeps its data.
[[nodiscard]] Result<void, std::string> fleet_down(const FleetOptions& options);
/// Runs the host process, which supervises the fleet's nodes, until `down` or a stop signal.
[[nodiscard]] Result<void, std::string> fleet_host(const FleetOptions& options);
/// Prints the fleet's status as a table or as JSON, once or (with --watch) every second.
[[nodiscard]] Result<void, std::string> show_status(const FleetOptions& options);
/// Prints the recent actions of the fleet's host process, with their reasons.
[[nodiscard]] Result<void, std::string> show_events(const FleetOptions& options);

/// Adds a node to the running fleet. The optional argument is the new node's name.
[[nodiscard]] Result<void, std::string> add_node(const FleetOptions& options);
/// Removes the node named by the argument from the fleet, and keeps its data directory.
[[nodiscard]] Result<void, std::string> drain_node(const FleetOptions& options);
/// Replaces the node named by the argument with a new node, and deletes its data directory.
[[nodiscard]] Result<void, std::string> replace_node(const FleetOptions& options);
/// Stops the node named by the argument and starts it again.
[[nodiscard]] Result<void, std::string> restart_node(const FleetOptions& options);
/// Starts a rolling upgrade of the nodes. For a stopped fleet, it takes effect at the next start.
[[nodiscard]] Result<void, std::string> upgrade_nodes(const FleetOptions& options);

/// Prints an operator token that is valid for one minute.
[[nodiscard]] Result<void, std::string> print_operator_token(const FleetOptions& options);
/// Runs HAProxy in front of the nodes named by the arguments, until a stop signal arrives.
[[nodiscard]] Result<void, std::string> run_balancer(const FleetOptions& options);

}  // namespace otento::fleet_commands
