// Calculates how many further failures a cluster can survive.
#pragma once

#include <fleet/reconcile/observation.hpp>

namespace otento::cloud {

/// Both numbers are -1 if the cluster has no working majority.
struct Tolerance {
    int nodes = -1;  ///< Number of voters that may fail before the majority is lost.
    int zones = -1;  ///< 1 if the majority survives the loss of any one zone, and 0 otherwise.
    friend bool operator==(const Tolerance&, const Tolerance&) = default;
};

/// Returns the cluster's tolerance. Only voters that are in sync count as working.
[[nodiscard]] Tolerance tolerance_of(const reconcile::Observation& observed);

}  // namespace otento::cloud
