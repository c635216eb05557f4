// Error codes of the control API at fleet.sock. A JSON-RPC error has one in `error.data.code`.
#pragma once

#include <common/base/error_code.hpp>

namespace otento::machine {

inline constexpr ErrorCode FLEET_UNKNOWN_METHOD{
    "FLEET_UNKNOWN_METHOD", "The fleet's control API has no method with this name.",
    "Check the method's name. After installing a newer otento-fleet, restart the fleet."};
inline constexpr ErrorCode FLEET_HOST_BUSY{
    "FLEET_HOST_BUSY",
    "The fleet's host process has too many pending requests or is shutting down.",
    "Retry after a moment."};
inline constexpr ErrorCode FLEET_NODE_NOT_FOUND{"FLEET_NODE_NOT_FOUND",
                                                "The fleet has no node with this name.",
                                                "Run 'otento-fleet status' to list the nodes."};
inline constexpr ErrorCode FLEET_NODE_LEAVING{
    "FLEET_NODE_LEAVING", "The node is already being drained or replaced.",
    "Wait until 'otento-fleet status' no longer lists the node."};
inline constexpr ErrorCode FLEET_INVALID_NODE_NAME{
    "FLEET_INVALID_NODE_NAME",
    "The name for the new node is too long or contains an invalid character.",
    "Choose a node name of at most 40 letters, digits, '-' and '_'."};
inline constexpr ErrorCode FLEET_NODE_NAME_IN_USE{
    "FLEET_NODE_NAME_IN_USE",
    "The name for the new node is already used by a current node or by the data directory of a "
    "removed node.",
    "Choose another node name, or omit the name to get the next free one of the form nodeN."};
inline constexpr ErrorCode FLEET_NODE_FLAGS_CONFLICT{
    "FLEET_NODE_FLAGS_CONFLICT",
    "The fleet passes the same flags to every node, but one of these flags needs a different value "
    "for each node.",
    "Stop the fleet, and start it without the flag that the message names."};
inline constexpr ErrorCode FLEET_LAST_NODE{
    "FLEET_LAST_NODE", "The request would drain the only remaining node.",
    "Add a node first, or stop the fleet with 'otento-fleet down'."};
inline constexpr ErrorCode FLEET_INVALID_BINARY{
    "FLEET_INVALID_BINARY",
    "The program for an upgrade is not executable or fails when run with --version.",
    "Pass the path of a working otento program with --binary."};
inline constexpr ErrorCode FLEET_STATE_WRITE_FAILED{
    "FLEET_STATE_WRITE_FAILED", "The host process could not write a file in the fleet's directory.",
    "Check the directory's permissions and free space, then run 'otento-fleet status'."};

}  // namespace otento::machine
