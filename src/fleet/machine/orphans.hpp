// Finds processes that a host started but did not record, because it was killed in between.
#pragma once

#include <fleet/machine/fleet_file.hpp>

namespace otento::machine {

/// Records the running nodes, balancer and wallet of `folder` that `fleet` lists as stopped. They
/// hold their ports and data directories, so a second copy could never start.
void adopt_orphans(const std::string& folder, Fleet& fleet);

}  // namespace otento::machine
