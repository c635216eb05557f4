#include <wallet/notify/feature.hpp>

#include <wallet/notify/error_codes.hpp>
#include <wallet/notify/handlers.hpp>
#include <wallet/notify/service.hpp>

namespace otento::notify {
namespace {

/// Wakes the module's own threads, and passes their errors on to the log.
Outcome<bool> run_notification_job(api::Context& context, sql::Database&) {
    Service& service = Service::of(context);
    service.wake(context);
    if (auto error = service.take_error()) {
        return Err(*std::move(error));
    }
    return false;
}

}  // namespace

api::Feature feature() {
    api::Feature out{.jobs = {{.name = "notifications", .run = run_notification_job}},
                     .errors = {{EMAIL_UNAVAILABLE, 409},
                                {SLACK_UNAVAILABLE, 503},
                                {INVALID_WEBHOOK, 400},
                                {WEBHOOK_NOT_FOUND, 404},
                                {DELIVERY_FAILED, 503}}};
    add_notification_routes(out.routes);
    add_integration_routes(out.routes);
    return out;
}

std::shared_ptr<api::Notifier> make_notifier(Options options) {
    return std::make_shared<Service>(std::move(options));
}

}  // namespace otento::notify
