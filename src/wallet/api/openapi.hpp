// The OpenAPI 3.1 document of the wallet's API, made of the table that serves it.
#pragma once

#include <string>

namespace otento::api {

[[nodiscard]] std::string openapi_document();

}  // namespace otento::api
