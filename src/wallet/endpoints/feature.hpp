// The routes and background jobs of users, payments, approvals and the audit.
#pragma once

#include <wallet/api/features.hpp>

namespace otento::endpoints {

[[nodiscard]] api::Feature feature();

}  // namespace otento::endpoints
