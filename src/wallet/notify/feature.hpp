// Notifications in the app, by email and Slack, and webhooks.
#pragma once

#include <wallet/api/features.hpp>
#include <wallet/notify/options.hpp>

namespace otento::notify {

/// Returns the module's routes, background jobs and error codes. They need a server whose
/// Settings::notifier comes from make_notifier().
[[nodiscard]] api::Feature feature();
/// Returns a notifier that starts its threads with the server's background jobs.
/// @param options  The result of check_options().
[[nodiscard]] std::shared_ptr<api::Notifier> make_notifier(Options options);

}  // namespace otento::notify
