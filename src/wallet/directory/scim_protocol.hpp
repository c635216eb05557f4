// The endpoints of SCIM 2.0 (RFC 7644).
#pragma once

#include <common/net/http.hpp>
#include <wallet/directory/scim_store.hpp>

namespace otento::directory {

/// Responds to an authenticated request. `path` is the part of its path after the SCIM endpoint.
[[nodiscard]] ScimResult<net::HttpResponse> respond_to_scim(const ScimContext& context,
                                                            const net::HttpRequest& http,
                                                            std::string_view path);
[[nodiscard]] net::HttpResponse scim_error_response(const ScimError& error);

}  // namespace otento::directory
