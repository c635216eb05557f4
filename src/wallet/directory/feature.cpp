#include <wallet/directory/feature.hpp>

#include <wallet/directory/error_codes.hpp>
#include <wallet/directory/handlers.hpp>

namespace otento::directory {

api::Feature feature() {
    return {.routes = directory_routes(), .errors = {{PROFILE_MANAGED, 409}}};
}

}  // namespace otento::directory
