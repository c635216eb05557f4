// Generates the OpenAPI description of the wallet's API.
#pragma once

#include <string>

namespace otento::api {

/// Returns the OpenAPI 3.1 document as JSON, generated from the route and error tables.
[[nodiscard]] std::string openapi_document();

}  // namespace otento::api
