// The subcommands and flags of `otento-fleet`. The parser and the manual both use these tables.
#pragma once

#include <common/cli/flag.hpp>
#include <fleet/fleet_commands/options.hpp>

#include <vector>

namespace otento::apps {

using fleet_commands::FleetOptions;

[[nodiscard]] const cli::Program& fleet_program();
/// Returns the flag table of `otento-fleet`. Parsing stores the flags' values in `options`, which
/// must outlive the table.
[[nodiscard]] std::vector<cli::Flag> fleet_flags(FleetOptions& options);

}  // namespace otento::apps
