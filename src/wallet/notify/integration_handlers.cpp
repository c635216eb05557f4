// Handlers with which administrators set up and watch email, Slack and webhooks.
#include <wallet/approvals/audit_log.hpp>
#include <wallet/notify/error_codes.hpp>
#include <wallet/notify/handlers.hpp>
#include <wallet/notify/outbox.hpp>
#include <wallet/notify/service.hpp>
#include <wallet/notify/slack_manifest.hpp>
#include <wallet/notify/transport.hpp>
#include <wallet/users/user_text.hpp>

#include <fmt/format.h>
#include <fmt/ranges.h>

namespace otento::notify {
namespace {

constexpr uint64_t TEST_EMAIL_WAIT_MS = 12'000;

Output& outbox_fields(Output& out, const OutboxStatus& status) {
    out.field("pending", status.counts.pending)
        .field("failed", status.counts.failed, "In the last 30 days");
    return out.field("lastError", status.last_error);
}

struct Integrations {
    Options options{};
    bool has_commands = false;
    std::string channel{};
    OutboxStatus outbox{};
};

void describe(Output& out, const Integrations& all) {
    out.type("Integrations").object("email", [&] {
        out.type("EmailIntegration")
            .field("configured", !all.options.smtp.url.empty())
            .field("from", all.options.smtp.from);
    });
    out.object("slack", [&] {
        out.type("SlackIntegration").field("configured", !all.options.slack.token.empty());
        out.field("commands", all.has_commands).field("channel", all.channel);
    });
    out.object("outbox", [&] { outbox_fields(out, all.outbox).type("Outbox"); });
}

Outcome<Integrations> get_integrations(Request& request) {
    Integrations out{Service::of(request.context).options(),
                     !request.context.settings.chat_secret.empty()};
    TRY(out.channel, read_slack_channel(request.database));
    TRY(out.outbox, read_outbox_status(request.database, ""));
    return out;
}

struct Channel : api::Input {
    std::string name{users::trim_spaces(
        required("slackChannel", "The channel's ID or name, or an empty string for none"))};
};

Outcome<Integrations> post_integrations(Request& request, const Channel& in) {
    return sql::transact(request.database, [&]() -> Outcome<Integrations> {
        TRY_VOID(write_slack_channel(request.database, in.name));
        TRY_VOID(approvals::record_audit_event(
            request.database, request.caller(),
            msg::changed_settings({.changes = "slackChannel=" + in.name})));
        return get_integrations(request);
    });
}

struct TestEmail {
    std::string to{};
    std::optional<Message> error{};  ///< Has no value while the email is pending.
};

void describe(Output& out, const TestEmail& email) {
    out.type("TestEmail").pending(!email.error).field("to", email.to);
    out.field("state", api::OneOf{!email.error           ? "sending"
                                  : email.error->empty() ? "done"
                                                         : "failed",
                                  api::PAYMENT_STATES});
    out.field("failure", email.error.value_or(Message()));
}

Outcome<api::Sent<TestEmail>> post_test_email(Request& request) {
    Service& service = Service::of(request.context);
    if (service.options().smtp.url.empty()) {
        return fail(EMAIL_UNAVAILABLE, msg::mail_not_configured());
    }
    if (!request.caller().email_trusted) {
        return fail(EMAIL_UNAVAILABLE, msg::no_verified_email());
    }
    TRY(const std::string id, queue_test_email(request.database, request.caller().id));
    service.wake(request.context);
    const auto read = [id,
                       to = request.caller().email](sql::Database& database) -> Outcome<TestEmail> {
        TRY(auto error, read_delivery_result(database, id));
        return TestEmail{to, std::move(error)};
    };
    return request.await<TestEmail>(read, TEST_EMAIL_WAIT_MS);
}

Outcome<api::ForeignObject> get_slack_manifest(Request& request) {
    TRY(const auto company, users::read_company(request.database));
    return api::ForeignObject{slack_manifest(request.context.coin, company,
                                             Service::of(request.context).options().public_url)};
}

struct ShownWebhook : Webhook {
    OutboxStatus status{};
    bool is_new = false;
};

void describe(Output& out, const ShownWebhook& webhook) {
    out.type("Webhook")
        .field("id", webhook.id)
        .field("url", webhook.url)
        .field("events", webhook.topics);
    outbox_fields(out.field("createdMs", webhook.created_ms), webhook.status);
    out.optional(
        "secret",
        webhook.is_new ? std::optional(std::string(SECRET_PREFIX) + webhook.secret) : std::nullopt,
        "The signing secret, which is shown only once");
}

/// Returns what the audit log shows of a webhook's URL, whose path may be a secret.
std::string host_of(const std::string& url) {
    return parse_url(url).value_or(UrlParts{}).host;
}

struct WebhookPage : api::Input {
    std::string after = optional("after", "Ignored, because one page has all webhooks");
    std::optional<uint64_t> limit = number("limit", "Ignored", 0, INT32_MAX);
};

Outcome<store::Page<ShownWebhook>> get_webhooks(Request& request, const WebhookPage&) {
    TRY(auto webhooks, list_webhooks(request.database));
    store::Page<ShownWebhook> out{api::views_of<ShownWebhook>(std::move(webhooks))};
    for (ShownWebhook& webhook : out.items) {
        TRY(webhook.status, read_outbox_status(request.database, webhook.id));
    }
    return out;
}

struct WebhookFields : api::Input {
    Webhook wanted{.url = std::string(users::trim_spaces(
                       required("url", "The HTTPS URL to which events are posted"))),
                   .topics = list("events", "One or more of bonus, payment and redemption")};
};

Outcome<ShownWebhook> post_webhook(Request& request, const WebhookFields& in) {
    return sql::transact(request.database, [&]() -> Outcome<ShownWebhook> {
        TRY(const Webhook webhook,
            create_webhook(request.database, in.wanted,
                           Service::of(request.context).options().allow_private_webhooks));
        const std::string events = fmt::format("{}", fmt::join(webhook.topics, ", "));
        TRY_VOID(approvals::record_audit_event(
            request.database, request.caller(),
            msg::added_webhook({.events = events, .host = host_of(webhook.url)})));
        return ShownWebhook{webhook, {}, true};
    });
}

struct WebhookId : api::Input {
    std::string id = required("id", "The webhook's ID");
};

Outcome<api::Nothing> post_webhook_deletion(Request& request, const WebhookId& in) {
    return sql::transact(request.database, [&]() -> Outcome<api::Nothing> {
        TRY(const std::string url, delete_webhook(request.database, in.id));
        TRY_VOID(approvals::record_audit_event(request.database, request.caller(),
                                               msg::deleted_webhook({.host = host_of(url)})));
        return api::Nothing{};
    });
}

}  // namespace

void add_integration_routes(api::Routes& routes) {
    routes.get("/api/admin/integrations", Access::admin, "integrations", get_integrations,
               "Get the state of email, Slack and the outbox");
    routes.post("/api/admin/integrations", Access::admin, "changeIntegrations", post_integrations,
                "Choose the Slack channel to which bonuses are posted");
    routes.post("/api/admin/integrations/test-email", Access::admin, "sendTestEmail",
                post_test_email, "Send a test email to yourself");
    routes.get("/api/admin/slack-manifest", Access::admin, "slackManifest", get_slack_manifest,
               "Get the manifest from which Slack creates the wallet's app");
    routes.get("/api/admin/webhooks", Access::admin, "webhooks", get_webhooks,
               "List all webhooks, on one page");
    routes.post("/api/admin/webhooks", Access::admin, "createWebhook", post_webhook,
                "Add a webhook; there can be ten", {.rejects_api_tokens = true});
    routes.post("/api/admin/webhooks/delete", Access::admin, "deleteWebhook", post_webhook_deletion,
                "Delete a webhook");
}

}  // namespace otento::notify
