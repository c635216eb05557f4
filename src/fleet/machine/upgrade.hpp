// The state of a rolling upgrade, and when it is rolled back. These functions only change the Fleet
// value. The host saves it before it acts, so that another host can continue after a crash.
#pragma once

#include <fleet/machine/plan.hpp>

namespace otento::machine {

/// Returns true while nodes change their program, in either direction.
[[nodiscard]] bool upgrade_active(const Fleet& fleet);
/// Returns the last program that all nodes ran.
[[nodiscard]] const std::string& stable_program(const Fleet& fleet);
/// Returns the program for the node's next start. Until its turn comes, a node keeps its program.
[[nodiscard]] std::string program_for_start(const Fleet& fleet, const Node& node);

/// Starts an upgrade. The stable program as `binary` cancels a running upgrade.
/// @param stopped  No node runs, so all of them get the program at their next start.
void begin_upgrade(Fleet& fleet, const std::string& binary, uint32_t timeout_s, bool stopped);
/// Records an upgrade that release ec390ea began, which stored only the new program.
void resume_unrecorded_upgrade(Fleet& fleet, bool stopped);

/// Handles a node that cannot start or stays unready. Starts the rollback if the node has the new
/// program, and switches it at once.
/// @param cause  Continues the node's name, as in "did not become ready".
/// @return       True if the node switches to another program.
bool handle_node_failure(Fleet& fleet, Node& node, const std::string& cause);
/// Handles an exit that the host did not request. The new program may exit once after it was
/// ready, because a user or the kernel may have killed it. Returns what handle_node_failure does.
bool handle_node_exit(Fleet& fleet, Node& node, const std::string& cause);

/// Ends the upgrade or the rollback once all nodes serve with the wanted program.
/// @return  True if the state changed.
[[nodiscard]] bool finish_upgrade(Fleet& fleet, const HostObservation& observed);

}  // namespace otento::machine
