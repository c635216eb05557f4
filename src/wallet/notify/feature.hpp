// Notifications in the app, by email and Slack, and webhooks.
#pragma once

#include <wallet/api/features.hpp>

namespace otento::notify {

/// Returns the module's routes, background jobs and error codes.
[[nodiscard]] api::Feature feature();

}  // namespace otento::notify
