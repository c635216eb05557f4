#include <wallet/directory/scim_error.hpp>

#include <wallet/api/errors.hpp>

namespace otento::directory {

ScimError::ScimError(Error error)
    : status(api::error_response(error).status), detail(std::move(error.text)) {}

}  // namespace otento::directory
