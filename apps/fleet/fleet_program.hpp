// The command line of `otento-fleet`, for the program and for its manual.
#pragma once

#include <apps/fleet/fleet_commands.hpp>

#include <common/cli/flag.hpp>

#include <vector>

namespace otento::apps {

[[nodiscard]] const cli::Program& fleet_program();
/// @param options  Get what flags say; outlive them.
[[nodiscard]] std::vector<cli::Flag> fleet_flags(FleetOptions& options);

}  // namespace otento::apps
