#include <wallet/directory/feature.hpp>

#include <wallet/directory/error_codes.hpp>
#include <wallet/directory/handlers.hpp>
#include <wallet/directory/scim_server.hpp>

namespace otento::directory {

api::Feature feature() {
    api::Feature out{
        .routes = profile_routes(), .errors = {{PROFILE_MANAGED, 409}}, .serve = serve_scim};
    for (api::Route& route : scim_admin_routes()) {
        out.routes.push_back(std::move(route));
    }
    return out;
}

}  // namespace otento::directory
