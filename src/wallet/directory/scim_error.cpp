#include <wallet/directory/scim_error.hpp>

#include <wallet/api/errors.hpp>

namespace otento::directory {

ScimError::ScimError(Error error)
    : status(api::error_response(error).status), detail(error.text.english()) {}

}  // namespace otento::directory
