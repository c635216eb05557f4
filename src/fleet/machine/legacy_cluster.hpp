// Reads the legacy cluster.json format, in which older versions of scripts/up describe a cluster.
#pragma once

#include <fleet/machine/fleet_file.hpp>

namespace otento::machine {

/// Converts cluster.json in `folder` to a fleet, including the node processes that still run.
/// Returns nothing if the file does not exist.
[[nodiscard]] Result<std::optional<Fleet>, std::string> read_legacy_cluster(
    const std::string& folder);
[[nodiscard]] Result<Fleet, std::string> from_legacy_json(std::string text);

}  // namespace otento::machine
