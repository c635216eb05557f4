// The module's routes.
#pragma once

#include <wallet/api/responses.hpp>
#include <wallet/api/routes.hpp>

namespace otento::notify {

using api::Access;
using api::Output;
using api::Request;

// Each of these functions adds the routes of one *_handlers.cpp file.
void add_notification_routes(api::Routes& routes);
void add_integration_routes(api::Routes& routes);

}  // namespace otento::notify
