// Creates and starts the nodes of a local fleet. A node gets the same command line for its first
// start, for a restart, and for joining an existing cluster.
#pragma once

#include <fleet/machine/fleet_file.hpp>

namespace otento::machine {

/// Creates the genesis file and the funded accounts with their keys in `folder`.
/// @param organisation  Enables on-chain permissions, which the first three accounts administer for
/// this organisation. Empty disables them.
[[nodiscard]] Result<void, std::string> create_genesis(const std::string& folder,
                                                       const std::string& binary,
                                                       const std::string& organisation);

/// Returns a new node with ports that are currently free. Does not add it to `fleet.nodes`.
/// @param name  The node's name. Empty selects the next name of the form "nodeN".
[[nodiscard]] Node make_node(Fleet& fleet, const std::string& name = {});

/// Replaces each of the node's p2p, Raft and HTTP ports that is unset or in use by a free one.
/// @return  True if no port changed.
[[nodiscard]] bool keep_free_ports(const Fleet& fleet, Node& node);
/// Returns the HOST:PORT `address`, with a free port substituted if its port is in use. Returns a
/// value without a port, such as "none", unchanged.
[[nodiscard]] std::string keep_free_port(const std::string& address);

/// Starts the node's process. Initializes its data directory first if it has no chain yet.
[[nodiscard]] Result<Process, std::string> start_node(const std::string& folder, const Fleet& fleet,
                                                      const Node& node);

/// Writes nodes.txt, the list of p2p addresses through which the nodes find each other.
[[nodiscard]] Result<void, std::string> write_peer_list(const std::string& folder,
                                                        const Fleet& fleet);

/// Returns a free loopback port that is not in `taken`. Prefers `wanted` unless it is 0, and
/// otherwise picks a random port below the ephemeral range.
[[nodiscard]] uint16_t free_port(uint16_t wanted, const std::vector<uint16_t>& taken = {});

/// Returns true if a program can listen on this port of the loopback interface.
[[nodiscard]] bool is_free(uint16_t port);
/// Returns all ports that the fleet has assigned, without the p2p, Raft and HTTP ports of `except`.
[[nodiscard]] std::vector<uint16_t> ports_of(const Fleet& fleet, std::string_view except = {});

/// Returns the path of the node's log file.
[[nodiscard]] std::string log_of(const std::string& folder, const Node& node);

/// Returns true if a TCP connection to the local IPv4 address HOST:PORT succeeds.
[[nodiscard]] bool is_listening(const std::string& address);

}  // namespace otento::machine
