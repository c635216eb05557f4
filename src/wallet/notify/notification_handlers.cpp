// Handlers for a user's notifications and their settings.
#include <wallet/notify/handlers.hpp>

#include <wallet/notify/posts.hpp>
#include <wallet/notify/service.hpp>
#include <wallet/notify/wording.hpp>
#include <wallet/payments/chat_links.hpp>

namespace otento::notify {
namespace {

using api::HandlerResult;
using api::Request;

constexpr uint64_t NOTIFICATION_PAGE_DEFAULT = 20;
constexpr uint64_t NOTIFICATION_PAGE_MAX = 100;

Outcome<void> write_notification(jsonrpc::Writer& out, const api::Request& request,
                                           const Notification& notification,
                                           const Audience& audience) {
    TRY(const bool hidden, is_about_hidden_post(request.database, notification));
    const Description text = describe(notification, audience);
    out.begin_object();
    out.key("id").string(std::to_string(notification.seq));
    out.key("type").string(notification.type);
    out.key("text").string(text.sentence);
    out.key("message").string(hidden ? "" : text.message);
    out.key("link").string(hidden ? "#/history" : text.link);
    out.key("actor");
    if (notification.actor) {
        api::write_colleague(out, request.context, *notification.actor);
    } else {
        out.null();
    }
    out.key("atMs").number(notification.at_ms);
    out.key("read").boolean(notification.read);
    out.end_object();
    return {};
}

HandlerResult get_notifications(Request& request) {
    TRY(const auto limit, request.count("limit", NOTIFICATION_PAGE_MAX));
    TRY(const auto after, request.count("after", INT64_MAX));
    const size_t size = limit.value_or(NOTIFICATION_PAGE_DEFAULT);
    TRY(const auto items, list_notifications(request.database, request.caller().id,
                                             static_cast<int64_t>(after.value_or(INT64_MAX)),
                                             static_cast<int64_t>(size) + 1));
    TRY(const uint64_t unread, count_unread(request.database, request.caller().id));
    TRY(const auto company, payments::read_company(request.database, request.context.coin));
    jsonrpc::Writer out;
    out.begin_object().key("items").begin_array();
    for (size_t i = 0; i < std::min(size, items.size()); ++i) {
        TRY_VOID(write_notification(out, request, items[i],
                                    {request.context.coin, company, request.language()}));
    }
    out.end_array();
    out.key("next").string(items.size() > size ? std::to_string(items[size - 1].seq) : "");
    return api::json(out.key("unread").number(unread).end_object().take());
}

HandlerResult post_notifications_read(Request& request) {
    TRY(const auto id, request.count("id", INT64_MAX));
    TRY_VOID(mark_read(request.database, request.caller().id,
                       id ? std::optional(static_cast<int64_t>(*id)) : std::nullopt));
    TRY(const uint64_t unread, count_unread(request.database, request.caller().id));
    jsonrpc::Writer out;
    return api::json(out.begin_object().key("unread").number(unread).end_object().take());
}

HandlerResult get_notification_settings(Request& request) {
    const payments::User& user = request.caller();
    const Options& options = Service::of(request.context).options();
    TRY(const auto preferences, read_preferences(request.database, {user.id}));
    TRY(const auto links, payments::list_chat_links(request.database, user));
    jsonrpc::Writer out;
    out.begin_object();
    out.key("email").boolean(preferences[0].email);
    out.key("slack").boolean(preferences[0].slack);
    out.key("emailAvailable").boolean(!options.smtp.url.empty() && user.email_trusted);
    out.key("slackAvailable")
        .boolean(!options.slack.token.empty() && (user.email_trusted || !links.empty()));
    return api::json(out.end_object().take());
}

HandlerResult post_notification_settings(Request& request) {
    TRY(const auto email, request.boolean("email"));
    TRY(const auto slack, request.boolean("slack"));
    TRY_VOID(write_preferences(request.database, request.caller().id, email, slack));
    return get_notification_settings(request);
}

}  // namespace

void add_notification_routes(std::vector<api::Route>& out) {
    out.push_back(
        {.method = "GET",
         .path = "/api/notifications",
         .access = api::Access::user,
         .description = "List your notifications of the last 90 days, newest first",
         .fields = {{"after", api::USER_CURSOR_FIELD, false},
                    {"limit", "The size of the page, up to 100 (default: 20)", false}},
         .response_description =
             "The page in 'items', the cursor in 'next', and how many of the newest 1,000 are "
             "'unread'. Each item has a sentence in the request's language and a page's route.",
         .handler = get_notifications});
    out.push_back({.method = "POST",
                   .path = "/api/notifications/read",
                   .access = api::Access::user,
                   .description = "Mark your notifications as read",
                   .fields = {{"id", "The ID of one notification (default: all)", false}},
                   .response_description = "The number of unread notifications.",
                   .handler = post_notifications_read});
    out.push_back({.method = "GET",
                   .path = "/api/notification-settings",
                   .access = api::Access::user,
                   .description = "Get your choice of email and Slack messages",
                   .response_description =
                       "Whether you want each kind of message, and whether the wallet can send it.",
                   .handler = get_notification_settings});
    out.push_back(
        {.method = "POST",
         .path = "/api/notification-settings",
         .access = api::Access::user,
         .description = "Choose email and Slack messages; absent fields keep their values",
         .fields = {{"email", "true or false", false}, {"slack", "true or false", false}},
         .response_description = "The new settings.",
         .handler = post_notification_settings});
}

}  // namespace otento::notify
