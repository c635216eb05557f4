// Rewards and payment requests.
#pragma once

#include <wallet/api/features.hpp>

namespace otento::shop {

/// Returns the module's routes, background jobs and error codes.
[[nodiscard]] api::Feature feature();

}  // namespace otento::shop
