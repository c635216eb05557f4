// Interprets the flags that a user passes to every node (`up -- FLAGS`), where they name something
// that nodes on one machine cannot share.
#pragma once

#include <fleet/machine/fleet_file.hpp>

#include <initializer_list>

namespace otento::machine {

using NodeFlags = std::vector<std::string>;

/// Returns the value of the last flag that has one of these names, or nothing if there is none.
[[nodiscard]] std::optional<std::string> flag_value(const NodeFlags& flags,
                                                    std::initializer_list<std::string_view> names);

/// Returns an error if the user's additional node flags cannot work in a fleet of `nodes` nodes.
[[nodiscard]] Result<void, std::string> check_node_flags(const NodeFlags& flags, size_t nodes);
/// Returns a notice for each node flag that sets the port of a disabled server, such as --ws.port
/// without --ws.
[[nodiscard]] std::vector<std::string> unused_port_flags(const NodeFlags& flags);

/// Gives the node its own ports for --ws and --authrpc. The first node gets the port that the flags
/// name, and further nodes get the next free ones.
void assign_listener_ports(const Fleet& fleet, Node& node);
/// Returns the flags that set the node's own --ws and --authrpc ports. They must follow the user's
/// flags to override them.
[[nodiscard]] NodeFlags listener_flags(const Node& node);

}  // namespace otento::machine
