// Posts, reactions, moderation and statistics.
#pragma once

#include <wallet/api/features.hpp>

namespace otento::social {

/// Returns the module's routes, background jobs and error codes.
[[nodiscard]] api::Feature feature();

}  // namespace otento::social
