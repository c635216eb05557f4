// Routes an HTTP request to an API handler, the login flow or a web page.
#pragma once

#include <wallet/api/context.hpp>

namespace otento::api {

/// Handles one HTTP request. Calls `respond` once, either before returning or later from another
/// thread.
void dispatch(Context& context, const net::HttpRequest& http, const net::HttpRespond& respond);

}  // namespace otento::api
