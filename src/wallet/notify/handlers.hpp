// The module's routes.
#pragma once

#include <wallet/api/routes.hpp>

namespace otento::notify {

// Each of these functions appends the routes of one *_handlers.cpp file to the route table.
void add_notification_routes(std::vector<api::Route>& out);
void add_integration_routes(std::vector<api::Route>& out);
void add_webhook_routes(std::vector<api::Route>& out);

}  // namespace otento::notify
