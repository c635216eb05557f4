// Profiles, departments and SCIM provisioning.
#pragma once

#include <wallet/api/features.hpp>

namespace otento::directory {

/// Returns the module's routes, background jobs and error codes.
[[nodiscard]] api::Feature feature();

}  // namespace otento::directory
