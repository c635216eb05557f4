// Handlers with which administrators set up and watch email, Slack and webhooks.
#include <wallet/notify/handlers.hpp>

#include <wallet/notify/error_codes.hpp>
#include <wallet/notify/outbox.hpp>
#include <wallet/notify/service.hpp>
#include <wallet/notify/slack_manifest.hpp>
#include <wallet/notify/transport.hpp>
#include <wallet/payments/audit_log.hpp>
#include <wallet/payments/user_text.hpp>

#include <fmt/format.h>

namespace otento::notify {
namespace {

using api::HandlerResult;
using api::Request;

constexpr uint64_t TEST_EMAIL_WAIT_MS = 12'000;

HandlerResult get_integrations(Request& request) {
    const Options& options = Service::of(request.context).options();
    TRY(const std::string channel, read_slack_channel(request.database));
    TRY(const OutboxStatus outbox, read_outbox_status(request.database, ""));
    jsonrpc::Writer out;
    out.begin_object().key("email").begin_object();
    out.key("configured").boolean(!options.smtp.url.empty());
    out.key("from").string(options.smtp.from).end_object();
    out.key("slack").begin_object();
    out.key("configured").boolean(!options.slack.token.empty());
    out.key("commands").boolean(!request.context.settings.chat_secret.empty());
    out.key("channel").string(channel).end_object();
    out.key("outbox").begin_object();
    out.key("pending").number(outbox.counts.pending).key("failed").number(outbox.counts.failed);
    out.key("lastError").string(outbox.last_error).end_object();
    return api::json(out.end_object().take());
}

HandlerResult post_integrations(Request& request) {
    const std::string channel(payments::trim_spaces(request.value("slackChannel")));
    return sql::transact(request.database, [&]() -> HandlerResult {
        TRY_VOID(write_slack_channel(request.database, channel));
        TRY_VOID(payments::record_audit_event(
            request.database, request.caller(),
            msg::changed_settings({.changes = "slackChannel=" + channel})));
        return get_integrations(request);
    });
}

/// @param result  Nothing while the email is pending, and then its error or an empty string.
net::HttpResponse test_email_response(const std::string& to,
                                      const std::optional<std::string>& result) {
    jsonrpc::Writer out;
    out.begin_object().key("to").string(to);
    out.key("state").string(!result ? "sending" : result->empty() ? "done" : "failed");
    out.key("failure").string(result.value_or(""));
    net::HttpResponse response = api::json(out.end_object().take());
    response.status = result ? 200 : 202;
    return response;
}

HandlerResult post_test_email(Request& request) {
    Service& service = Service::of(request.context);
    if (service.options().smtp.url.empty()) {
        return fail(EMAIL_UNAVAILABLE, msg::mail_not_configured());
    }
    if (!request.caller().email_trusted) {
        return fail(EMAIL_UNAVAILABLE, msg::no_verified_email());
    }
    TRY(const std::string id, queue_test_email(request.database, request.caller().id));
    service.wake(request.context);
    request.context.defer(TEST_EMAIL_WAIT_MS,
                          [id, to = request.caller().email, respond = request.respond](
                              sql::Database& database, bool timed_out) {
                              const auto read = read_delivery_result(database, id);
                              const std::optional<std::string> result = read ? *read : std::nullopt;
                              if (result || timed_out) {
                                  respond(test_email_response(to, result));
                              }
                              return result.has_value();
                          });
    return std::optional<net::HttpResponse>{};
}

HandlerResult get_slack_manifest(Request& request) {
    TRY(const auto company, payments::read_company(request.database, request.context.coin));
    return api::json(slack_manifest(request.context.coin, company,
                                    Service::of(request.context).options().public_url));
}

/// Writes a webhook's members, except its secret.
void write_webhook_fields(jsonrpc::Writer& out, const Webhook& webhook,
                          const OutboxStatus& status) {
    out.key("id").string(webhook.id).key("url").string(webhook.url).key("events").begin_array();
    for (const std::string& topic : webhook.topics) {
        out.string(topic);
    }
    out.end_array().key("createdMs").number(webhook.created_ms);
    out.key("pending").number(status.counts.pending).key("failed").number(status.counts.failed);
    out.key("lastError").string(status.last_error);
}

/// Returns what the audit log shows of a webhook's URL, whose path may be a secret.
std::string host_of(const std::string& url) {
    return parse_url(url).value_or(UrlParts{}).host;
}

HandlerResult get_webhooks(Request& request) {
    TRY(const auto webhooks, list_webhooks(request.database));
    jsonrpc::Writer out;
    out.begin_object().key("items").begin_array();
    for (const Webhook& webhook : webhooks) {
        TRY(const OutboxStatus status, read_outbox_status(request.database, webhook.id));
        write_webhook_fields(out.begin_object(), webhook, status);
        out.end_object();
    }
    return api::json(out.end_array().key("next").string("").end_object().take());
}

HandlerResult post_webhook(Request& request) {
    const std::string url(payments::trim_spaces(request.value("url")));
    return sql::transact(request.database, [&]() -> HandlerResult {
        TRY(const Webhook webhook,
            create_webhook(request.database, {.url = url, .topics = request.list},
                           Service::of(request.context).options().allow_private_webhooks));
        TRY_VOID(payments::record_audit_event(
            request.database, request.caller(),
            msg::added_webhook({.events = fmt::join(webhook.topics, ", "), .host = host_of(url)})));
        jsonrpc::Writer out;
        write_webhook_fields(out.begin_object(), webhook, {});
        out.key("secret").string(std::string(SECRET_PREFIX) + webhook.secret);
        return api::json(out.end_object().take());
    });
}

HandlerResult post_webhook_delete(Request& request) {
    return sql::transact(request.database, [&]() -> HandlerResult {
        TRY(const std::string url, delete_webhook(request.database, request.value("id")));
        TRY_VOID(
            payments::record_audit_event(request.database, request.caller(),
                                         msg::deleted_webhook({.host = host_of(url)})));
        return api::json("{}");
    });
}

}  // namespace

void add_integration_routes(std::vector<api::Route>& out) {
    out.push_back({.method = "GET",
                   .path = "/api/admin/integrations",
                   .access = api::Access::admin,
                   .description = "Get the state of email, Slack and the outbox",
                   .response_description =
                       "What is configured, how many messages are pending, how many have failed "
                       "in the last 30 days, and the latest error.",
                   .handler = get_integrations});
    out.push_back(
        {.method = "POST",
         .path = "/api/admin/integrations",
         .access = api::Access::admin,
         .description = "Choose the Slack channel to which bonuses are posted",
         .fields = {{"slackChannel", "The channel's ID or name, or an empty string for none"}},
         .response_description = "The new state of the integrations.",
         .handler = post_integrations});
    out.push_back({.method = "POST",
                   .path = "/api/admin/integrations/test-email",
                   .access = api::Access::admin,
                   .description = "Send a test email to yourself",
                   .response_description =
                       "The address, the state (sending, done or failed) and the failure.",
                   .handler = post_test_email});
    out.push_back({.method = "GET",
                   .path = "/api/admin/slack-manifest",
                   .access = api::Access::admin,
                   .description = "Get the manifest of the wallet's Slack app",
                   .response_description = "The manifest, from which Slack creates the app.",
                   .handler = get_slack_manifest});
}

void add_webhook_routes(std::vector<api::Route>& out) {
    out.push_back({.method = "GET",
                   .path = "/api/admin/webhooks",
                   .access = api::Access::admin,
                   .description = "List the webhooks",
                   .fields = {{"after", "Ignored, because one page has all webhooks", false},
                              {"limit", "Ignored, because one page has all webhooks", false}},
                   .response_description =
                       "Each webhook with its pending and failed messages and its latest error.",
                   .handler = get_webhooks});
    out.push_back(
        {.method = "POST",
         .path = "/api/admin/webhooks",
         .access = api::Access::admin,
         .description = "Add a webhook; there can be ten",
         .fields = {{"url", "The HTTPS URL to which events are posted"},
                    {"events", "One or more of bonus, payment and redemption", true, true}},
         .response_description = "The webhook with its signing secret, which is shown only once.",
         .handler = post_webhook,
         .accepts_api_tokens = false});
    out.push_back({.method = "POST",
                   .path = "/api/admin/webhooks/delete",
                   .access = api::Access::admin,
                   .description = "Delete a webhook",
                   .fields = {{"id", "The webhook's ID"}},
                   .response_description = "An empty object.",
                   .handler = post_webhook_delete});
}

}  // namespace otento::notify
