// Waits until all nodes of a fleet serve clients, and reports what delays them.
#pragma once

#include <fleet/fleet_commands/commands.hpp>

#include <common/jsonrpc/json.hpp>

#include <functional>

namespace otento::fleet_commands {

/// Waits until every node serves clients and the predicate `done` accepts the fleet's status.
/// Prints the cause of a long wait to standard error. Fails if a node, the load balancer or the
/// wallet keeps exiting.
/// @param fatal  Examines each status. Returns an error that ends the wait, or an empty string.
[[nodiscard]] Result<void, std::string> wait_for_fleet(
    const FleetOptions& options, uint32_t timeout_s,
    const std::function<bool(jsonrpc::Value status)>& done,
    const std::function<std::string()>& fatal = {});

/// Returns a field of the `upgrade` object in the fleet's status. Returns an empty string if an
/// older otento-fleet (commit ec390ea), which reports no such object, supervises the fleet.
[[nodiscard]] std::string_view upgrade_field(jsonrpc::Value status, std::string_view key);
/// Returns a sentence about an upgrade that is running or has failed, or an empty string.
[[nodiscard]] std::string describe_upgrade(jsonrpc::Value status);

}  // namespace otento::fleet_commands
