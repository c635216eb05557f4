// Applies the flags of `otento-fleet up` to a fleet, or reports that they have no effect.
#pragma once

#include <fleet/fleet_commands/commands.hpp>

#include <fleet/machine/balancer_certificate.hpp>
#include <fleet/machine/fleet_file.hpp>

namespace otento::fleet_commands {

/// Checks the files of --tls-cert and --tls-key, and returns their absolute paths. The paths are
/// empty without TLS.
[[nodiscard]] Result<machine::BalancerCertificate::Files, std::string> tls_files(
    const FleetOptions& options);

/// Rejects addresses and node flags that cannot work in a fleet of `nodes` nodes.
[[nodiscard]] Result<void, std::string> check_settings(const FleetOptions& options, size_t nodes);

/// Copies the settings given on the command line into `fleet`, and leaves its other settings
/// unchanged.
/// @return  The command-line flags that changed a setting.
std::vector<std::string> apply_settings(const FleetOptions& options, machine::Fleet& fleet);

/// Returns a notice for each flag on the command line that another setting makes ineffective.
[[nodiscard]] std::vector<std::string> ineffective_settings(const FleetOptions& options,
                                                            const machine::Fleet& fleet);

}  // namespace otento::fleet_commands
