// How a node of this machine is made and started. The line is the same for a first start, a
// restart and a new node.
#pragma once

#include <fleet/machine/fleet_file.hpp>

namespace otento::machine {

/// The genesis file, funded accounts and their keys, in `folder`.
/// @param organisation  Administers permissions through the first three accounts; empty: none.
[[nodiscard]] Result<void, std::string> create_genesis(const std::string& folder,
                                                       const std::string& binary,
                                                       const std::string& organisation);

/// A node with a name and ports of its own, which are free now.
/// @param name  Empty: the next number.
[[nodiscard]] Node make_node(Fleet& fleet, const std::string& name = {});

/// Of a fleet that takes any ports: another one for each that somebody has taken since it was
/// chosen.
/// @return  Whether all are the same still.
[[nodiscard]] bool keep_free_ports(const Fleet& fleet, Node& node);
/// The same for HOST:PORT; what is no address stays as it is.
[[nodiscard]] std::string keep_free_port(const std::string& address);

/// Starts it, after making its folder where there is none.
[[nodiscard]] Result<Process, std::string> start_node(const std::string& folder, const Fleet& fleet,
                                                      const Node& node);

/// The file that tells nodes of each other.
[[nodiscard]] Result<void, std::string> write_peer_list(const std::string& folder,
                                                        const Fleet& fleet);

/// A port of the loopback interface that nobody has: `wanted` if that is free and not 0, else any
/// below those that connections are given.
[[nodiscard]] uint16_t free_port(uint16_t wanted, const std::vector<uint16_t>& taken = {});

/// Returns true if a program can listen on this port of the loopback interface.
[[nodiscard]] bool is_free(uint16_t port);
/// Returns all ports that the fleet has assigned, without the p2p, Raft and HTTP ports of `except`.
[[nodiscard]] std::vector<uint16_t> ports_of(const Fleet& fleet, std::string_view except = {});

/// Returns the path of the node's log file.
[[nodiscard]] std::string log_of(const std::string& folder, const Node& node);

/// Whether anybody listens at HOST:PORT, an address of this machine.
[[nodiscard]] bool is_listening(const std::string& address);

}  // namespace otento::machine
