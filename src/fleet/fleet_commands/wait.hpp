// Waits until a fleet serves, and reports the cause while it does not.
#pragma once

#include <fleet/fleet_commands/commands.hpp>

#include <common/jsonrpc/json.hpp>

#include <functional>

namespace otento::fleet_commands {

/// Returns when every node serves and `done` holds for the status. Prints the cause of a long wait
/// to standard error. Fails with the cause if a node, the balancer or the wallet keeps exiting.
/// @param fatal  Returns an error that ends the wait, or an empty string.
[[nodiscard]] Result<void, std::string> wait_for_fleet(
    const FleetOptions& options, uint32_t timeout_s,
    const std::function<bool(jsonrpc::Value status)>& done,
    const std::function<std::string()>& fatal = {});

/// Returns a field of the status's `upgrade` object. It is empty for a host of release ec390ea.
[[nodiscard]] std::string_view upgrade_field(jsonrpc::Value status, std::string_view key);
/// Returns a sentence about an upgrade that is running or has failed, or an empty string.
[[nodiscard]] std::string describe_upgrade(jsonrpc::Value status);

}  // namespace otento::fleet_commands
