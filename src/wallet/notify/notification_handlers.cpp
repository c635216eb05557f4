// Handlers for a user's notifications and their settings.
#include <wallet/chat/chat_links.hpp>
#include <wallet/notify/handlers.hpp>
#include <wallet/notify/posts.hpp>
#include <wallet/notify/service.hpp>
#include <wallet/notify/wording.hpp>

#include <charconv>

namespace otento::notify {
namespace {

struct ShownNotification : Notification {
    Description words{};
};

void describe(Output& out, const ShownNotification& one) {
    out.type("Notification").field("id", std::to_string(one.seq)).field("type", one.type);
    out.field("text", one.words.sentence, "A sentence in the request's language")
        .field("message", one.words.message);
    out.field("link", one.words.link, "A page's route").field("actor", one.actor);
    out.field("atMs", one.at_ms).field("read", one.read);
}

struct Unread {
    uint64_t count = 0;
};

void describe(Output& out, const Unread& unread) {
    out.type("Unread").field("unread", unread.count, "Among the newest 1,000");
}

struct NotificationPage {
    store::Page<ShownNotification> page{};
    Unread unread{};
};

void describe(Output& out, const NotificationPage& list) {
    describe(out, list.unread);
    describe(out, list.page);
}

/// Parses a notification's ID. It has no value if the text is empty.
Outcome<std::optional<int64_t>> parse_sequence(std::string_view name, std::string_view text) {
    int64_t out = 0;
    const char* const end = text.data() + text.size();
    if (!text.empty() &&
        (std::from_chars(text.data(), end, out) != std::from_chars_result{end, {}} || out < 1)) {
        return fail(INVALID_REQUEST,
                    msg::field_out_of_range({.max = INT64_MAX, .min = 1, .name = name}));
    }
    return text.empty() ? std::nullopt : std::optional(out);
}

Outcome<NotificationPage> get_notifications(Request& request, const api::Paging& in) {
    sql::Database& database = request.database;
    TRY(const auto after, parse_sequence("after", in.after));
    TRY(auto items, list_notifications(database, request.caller().id, after.value_or(INT64_MAX),
                                       static_cast<int64_t>(in.limit) + 1));
    NotificationPage out{
        store::page_of(api::views_of<ShownNotification>(std::move(items)), in.limit,
                       [](const Notification& last) { return std::to_string(last.seq); })};
    TRY(out.unread.count, count_unread(database, request.caller().id));
    TRY(const auto company, users::read_company(database));
    for (ShownNotification& one : out.page.items) {
        one.words = word_notification(one, {request.context.coin, company, request.language()});
        TRY(const bool hidden, is_about_hidden_post(database, one));
        if (hidden) {
            one.words = {.sentence = one.words.sentence, .link = "#/history"};
        }
    }
    return out;
}

struct NotificationId : api::Input {
    std::string id = optional("id", "The ID of one notification; by default all");
};

Outcome<Unread> post_reading(Request& request, const NotificationId& in) {
    TRY(const auto id, parse_sequence("id", in.id));
    TRY_VOID(mark_read(request.database, request.caller().id, id));
    TRY(const uint64_t unread, count_unread(request.database, request.caller().id));
    return Unread{unread};
}

struct Channels {
    Preferences wanted{};
    Preferences available{};
};

void describe(Output& out, const Channels& channels) {
    out.type("NotificationSettings")
        .field("email", channels.wanted.email)
        .field("slack", channels.wanted.slack);
    out.field("emailAvailable", channels.available.email)
        .field("slackAvailable", channels.available.slack);
}

Outcome<Channels> get_channels(Request& request) {
    const users::User& user = request.caller();
    const Options& options = Service::of(request.context).options();
    TRY(const auto preferences, read_preferences(request.database, {user.id}));
    TRY(const auto links, chat::list_chat_links(request.database, user));
    return Channels{
        preferences[0],
        {.email = !options.smtp.url.empty() && user.email_trusted,
         .slack = !options.slack.token.empty() && (user.email_trusted || !links.empty())}};
}

struct ChannelFields : api::Input {
    std::optional<bool> email = flag("email", "Whether you want emails");
    std::optional<bool> slack = flag("slack", "Whether you want Slack messages");
};

Outcome<Channels> post_channels(Request& request, const ChannelFields& in) {
    TRY_VOID(write_preferences(request.database, request.caller().id, in.email, in.slack));
    return get_channels(request);
}

}  // namespace

void add_notification_routes(api::Routes& routes) {
    routes.get("/api/notifications", Access::user, "notifications", get_notifications,
               "List your notifications of the last 90 days, newest first");
    routes.post("/api/notifications/read", Access::user, "markNotificationsRead", post_reading,
                "Mark your notifications as read");
    routes.get("/api/notification-settings", Access::user, "notificationSettings", get_channels,
               "Get which messages you want, and which the wallet can send");
    routes.post("/api/notification-settings", Access::user, "changeNotificationSettings",
                post_channels, "Choose email and Slack messages; absent fields keep their values");
}

}  // namespace otento::notify
