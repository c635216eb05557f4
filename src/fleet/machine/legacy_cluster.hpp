// Clusters that scripts/up made before there was a fleet: cluster.json beside the nodes' folders.
#pragma once

#include <fleet/machine/fleet_file.hpp>

namespace otento::machine {

/// As a fleet, with the processes that still run. Empty: there is none in that folder.
[[nodiscard]] Result<std::optional<Fleet>, std::string> read_legacy_cluster(
    const std::string& folder);
[[nodiscard]] Result<Fleet, std::string> from_legacy_json(std::string text);

}  // namespace otento::machine
