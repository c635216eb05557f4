// The state of a rolling upgrade, and when it is rolled back. These functions only change the Fleet
// value. The host saves it before it acts, so that another host can continue after a crash.
#pragma once

#include <fleet/machine/plan.hpp>

namespace otento::machine {

/// Returns true while an upgrade or its rollback is in progress.
[[nodiscard]] bool upgrade_active(const Fleet& fleet);
/// Returns the path of the most recent node program that the whole fleet ran. An upgrade that is
/// still in progress does not count.
[[nodiscard]] const std::string& stable_program(const Fleet& fleet);
/// Returns the program for the node's next start. During an upgrade, a node keeps its old program
/// until its turn comes.
[[nodiscard]] std::string program_for_start(const Fleet& fleet, const Node& node);

/// Starts an upgrade to `binary`. If `binary` is the program that all nodes ran before a running
/// upgrade, rolls that upgrade back instead.
/// @param stopped  True if no node is running, so that all get the program at their next start.
void begin_upgrade(Fleet& fleet, const std::string& binary, uint32_t timeout_s, bool stopped);
/// Reconstructs the state of an unfinished upgrade that an older otento-fleet (commit ec390ea)
/// started. That release stored only the new program's path.
void resume_unrecorded_upgrade(Fleet& fleet, bool stopped);

/// Handles a node that cannot start or stays unready. If the node runs the new program, starts the
/// rollback and switches the node back at once.
/// @param cause  Phrase that follows the node's name, such as "did not become ready".
/// @return       True if the node switches to another program.
bool handle_node_failure(Fleet& fleet, Node& node, const std::string& cause);
/// Handles a node's unexpected exit, which may roll back a running upgrade. One exit of a node that
/// was ready with the new program is tolerated, because a user or the kernel may have killed it.
/// @return  True if the node will restart with a different program.
bool handle_node_exit(Fleet& fleet, Node& node, const std::string& cause);

/// Marks the upgrade or its rollback as finished once all nodes run the intended program and serve
/// clients.
/// @return  True if the upgrade's state changed.
[[nodiscard]] bool finish_upgrade(Fleet& fleet, const HostObservation& observed);

}  // namespace otento::machine
