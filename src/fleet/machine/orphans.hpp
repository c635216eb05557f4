// Finds processes that a host started but did not record, because it was killed in between.
#pragma once

#include <fleet/machine/fleet_file.hpp>

namespace otento::machine {

/// Finds node, load balancer and wallet processes of the fleet in `folder` that run although
/// `fleet` lists them as stopped, and records them in `fleet`. Starting them again would fail,
/// because their ports and data directories are in use.
void adopt_orphans(const std::string& folder, Fleet& fleet);

}  // namespace otento::machine
