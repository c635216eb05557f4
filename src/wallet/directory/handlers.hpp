// The routes for profiles, departments and the administration of SCIM.
#pragma once

#include <wallet/api/routes.hpp>

namespace otento::directory {

/// The path below which the wallet serves SCIM.
inline constexpr std::string_view SCIM_PATH = "/scim/v2";

[[nodiscard]] std::vector<api::Route> profile_routes();
[[nodiscard]] std::vector<api::Route> scim_admin_routes();

}  // namespace otento::directory
