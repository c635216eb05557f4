// The states that a fleet reports for a node. Users' scripts and event rules compare these values,
// so they must not change.
#pragma once

#include <string_view>

namespace otento::reconcile {

/// The node's process runs but is not ready yet. On AWS, the node is not a cluster member yet.
inline constexpr std::string_view NODE_STARTING = "starting";
/// The node is a cluster member but is not ready yet. Only nodes on AWS report this state.
inline constexpr std::string_view NODE_SYNCING = "syncing";
/// The node has applied the committed blocks and is ready for client requests.
inline constexpr std::string_view NODE_IN_SYNC = "in sync";
/// The node is being removed from the fleet.
inline constexpr std::string_view NODE_LEAVING = "leaving";
/// The node's process is not running.
inline constexpr std::string_view NODE_ENDED = "ended";
/// The node has been removed from the fleet. Only the status page's history shows this state.
inline constexpr std::string_view NODE_REMOVED = "gone";

}  // namespace otento::reconcile
