// Authenticates the requests below /scim/v2.
#pragma once

#include <wallet/api/context.hpp>

namespace otento::directory {

/// Serves a SCIM request on another thread. Returns false if the request is for another path.
[[nodiscard]] bool serve_scim(api::Context& context, const net::HttpRequest& http,
                              const net::HttpRespond& respond);

}  // namespace otento::directory
