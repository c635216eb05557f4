// Allowance schedules, reversals and the coins of leavers.
#pragma once

#include <wallet/api/features.hpp>

namespace otento::treasury {

/// Returns the module's routes, background jobs and error codes.
[[nodiscard]] api::Feature feature();

}  // namespace otento::treasury
