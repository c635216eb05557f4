// The command line of `otento-fleet`, for the program and for its manual.
#pragma once

#include <common/cli/flag.hpp>
#include <fleet/fleet_commands/options.hpp>

#include <vector>

namespace otento::apps {

using fleet_commands::FleetOptions;

[[nodiscard]] const cli::Program& fleet_program();
/// @param options  Get what flags say; outlive them.
[[nodiscard]] std::vector<cli::Flag> fleet_flags(FleetOptions& options);

}  // namespace otento::apps
