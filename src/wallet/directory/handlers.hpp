// The routes for profiles, departments and the administration of SCIM.
#pragma once

#include <wallet/api/routes.hpp>

namespace otento::directory {

/// The path below which the wallet serves SCIM.
inline constexpr std::string_view SCIM_PATH = "/scim/v2";

void add_directory_routes(api::Routes& routes);

}  // namespace otento::directory
