#include <wallet/notify/collector.hpp>

#include <wallet/notify/outbox.hpp>
#include <wallet/notify/webhooks.hpp>
#include <wallet/store/events.hpp>

#include <algorithm>

namespace otento::notify {
namespace {

using users::User;

constexpr std::string_view RESERVE_NUMBERS = R"(
    UPDATE notification_state SET last_seq = last_seq + $1 RETURNING last_seq, slack_channel)";

constexpr std::string_view INSERT_NOTIFICATION = R"(
    INSERT INTO notifications(seq, id, person, type, actor, subject, amount, category, text, at_ms,
                              is_read)
    VALUES ($1, $2, $3, $4, $5, $6, $7, $8, $9, $10, 0) ON CONFLICT DO NOTHING)";

/// The first row has the state, and each further one a destination. Each ORDER BY keeps the
/// database on the index that has only the rows in question.
constexpr std::string_view SELECT_PENDING_WORK = R"(
    SELECT '' AS destination, last_seq, coalesce(
        (SELECT id FROM events WHERE handled = 0 AND substr(type, 1, 10) <> 'allowance.'
         ORDER BY at_ms, id LIMIT 1),
        (SELECT id FROM events WHERE handled = 0 AND substr(type, 1, 10) = 'allowance.'
         ORDER BY at_ms, id LIMIT 1)) AS event
    FROM notification_state
    UNION ALL
    SELECT d.id, 0, '' FROM destinations d WHERE d.paused_until_ms <= $1 AND (
        (SELECT due_ms FROM deliveries WHERE destination = d.id AND bulk = 0 AND state = 'pending'
         ORDER BY due_ms LIMIT 1) <= $1 OR
        (SELECT due_ms FROM deliveries WHERE destination = d.id AND bulk = 1 AND state = 'pending'
         ORDER BY due_ms LIMIT 1) <= $1))";

/// Each statement deletes up to $2 rows that are older than $1.
constexpr std::pair<std::string_view, int64_t> EXPIRY_RULES[] = {
    {R"(DELETE FROM notifications WHERE seq IN (
            SELECT seq FROM (SELECT seq, at_ms FROM notifications ORDER BY seq LIMIT $2) oldest
            WHERE at_ms < $1) RETURNING 1)",
     NOTIFICATION_RETENTION_MS},
    {R"(DELETE FROM events WHERE id IN (
            SELECT id FROM events WHERE handled = 1 AND at_ms < $1 ORDER BY at_ms LIMIT $2)
        RETURNING 1)",
     NOTIFICATION_RETENTION_MS},
    {R"(DELETE FROM deliveries WHERE id IN (
            SELECT id FROM deliveries WHERE created_ms < $1 ORDER BY created_ms LIMIT $2)
        RETURNING 1)",
     ANNOUNCED_AGE_MAX_MS}};

/// A notification that is not stored yet.
struct NewNotification {
    const Activity* activity = nullptr;
    std::string id{};
    User user{};
    Preferences preferences{};
};

Outcome<std::vector<User>> list_admins(sql::Database& database) {
    TRY(const auto rows,
        database.run(users::select_users("FROM people p WHERE p.role = 'admin' AND p.active = 1")));
    std::vector<User> out;
    for (const sql::Row& row : rows) {
        out.push_back(users::user_from_row(row));
    }
    return out;
}

/// Returns a notification for each enabled user whom an activity concerns, except its actor.
Outcome<std::vector<NewNotification>> address_activities(sql::Database& database,
                                                         const std::vector<Activity>& activities) {
    std::vector<User> admins;
    if (std::ranges::any_of(activities, &Activity::for_admins)) {
        TRY(admins, list_admins(database));
    }
    std::vector<NewNotification> out;
    std::vector<std::string> user_ids;
    for (const Activity& activity : activities) {
        const auto add = [&](const User& user, std::string_view scope) {
            if (!activity.silent && user.active && user.id != users::TREASURY_ID &&
                (!activity.facts.actor || activity.facts.actor->id != user.id)) {
                out.push_back(
                    {.activity = &activity, .id = derive_id(scope, activity.id), .user = user});
                user_ids.push_back(user.id);
            }
        };
        if (activity.for_admins) {
            for (const User& admin : admins) {
                add(admin, admin.id);
            }
        } else if (activity.user) {
            add(*activity.user, "user");
        }
    }
    TRY(const auto preferences, read_preferences(database, user_ids));
    for (size_t i = 0; i < out.size(); ++i) {
        out[i].preferences = preferences[i];
    }
    return out;
}

void add_user_deliveries(std::vector<Delivery>& out, const NewNotification& notification,
                         int64_t seq, const Options& options) {
    const Activity& activity = *notification.activity;
    const auto add = [&](const char* destination) {
        out.push_back({.id = derive_id(destination, notification.id),
                       .destination = destination,
                       .bulk = activity.bulk,
                       .notification = seq});
    };
    // A message for each emoji would make users turn all messages off.
    if (activity.facts.type == store::REACTION_ADDED) {
        return;
    }
    if (!options.smtp.url.empty() && notification.preferences.email &&
        notification.user.email_trusted) {
        add(EMAIL_DESTINATION);
    }
    if (!options.slack.token.empty() && notification.preferences.slack) {
        add(SLACK_DESTINATION);
    }
}

/// Stores the notifications that are new, and returns their messages.
Outcome<std::vector<Delivery>> insert_notifications(sql::Database& database,
                                                    const std::vector<NewNotification>& all,
                                                    const Options& options) {
    TRY(const auto state, database.run(RESERVE_NUMBERS, {int64_t{std::ssize(all)}}));
    const bool has_channel =
        !options.slack.token.empty() && !state[0].text("slack_channel").empty();
    const int64_t first_seq = state[0].number("last_seq") - std::ssize(all) + 1;
    int64_t seq = first_seq;
    const auto now = static_cast<int64_t>(store::now_ms());
    sql::Executions rows;
    for (const NewNotification& notification : all) {
        const Notification& facts = notification.activity->facts;
        rows.push_back({seq++, notification.id, notification.user.id, facts.type,
                        facts.actor ? facts.actor->id : std::string(), facts.subject,
                        facts.amount.to_decimal(), facts.category, facts.text, now});
    }
    TRY_VOID(database.write_each(INSERT_NOTIFICATION, std::move(rows)));
    // A number is missing if its notification was stored before.
    TRY(const auto inserted,
        database.run("SELECT seq FROM notifications WHERE seq >= $1 AND seq < $2 ORDER BY seq",
                     {first_seq, seq}));
    std::vector<Delivery> out;
    for (const sql::Row& row : inserted) {
        const NewNotification& notification = all[static_cast<size_t>(row.number() - first_seq)];
        const Activity& activity = *notification.activity;
        add_user_deliveries(out, notification, row.number(), options);
        if (has_channel && activity.facts.type == BONUS_RECEIVED) {
            out.push_back({.id = derive_id(CHANNEL_DESTINATION, activity.post),
                           .destination = CHANNEL_DESTINATION,
                           .notification = row.number()});
        }
    }
    return out;
}

void add_webhook_deliveries(std::vector<Delivery>& out, const std::vector<Webhook>& webhooks,
                            const Activity& activity, const store::Coin& coin) {
    const auto event = webhooks.empty() ? std::nullopt : webhook_event(activity, coin);
    for (const Webhook& webhook : webhooks) {
        if (event && activity.created_ms >= webhook.created_ms &&
            std::ranges::count(webhook.topics, event->topic) != 0) {
            out.push_back({.id = derive_id(webhook.id, event->id),
                           .destination = webhook.id,
                           .bulk = activity.bulk,
                           .subject = activity.post,
                           .payload = event->payload});
        }
    }
}

}  // namespace

Outcome<void> store_batch(sql::Database& database, const Batch& batch, const Options& options,
                          const store::Coin& coin) {
    if (batch.completion_values.empty()) {
        return {};
    }
    TRY(const auto notifications, address_activities(database, batch.activities));
    TRY(const auto webhooks, list_webhooks(database));
    std::vector<Delivery> for_webhooks;
    for (const Activity& activity : batch.activities) {
        add_webhook_deliveries(for_webhooks, webhooks, activity, coin);
    }
    return sql::transact(database, [&]() -> Outcome<void> {
        TRY(const auto for_users, insert_notifications(database, notifications, options));
        TRY_VOID(queue_deliveries(database, for_users));
        TRY_VOID(queue_deliveries(database, for_webhooks));
        TRY_VOID(database.write_each(batch.completion, batch.completion_values));
        return {};
    });
}

Outcome<PendingWork> read_pending_work(sql::Database& database) {
    TRY(const auto rows,
        database.run(SELECT_PENDING_WORK, {static_cast<int64_t>(store::now_ms())}));
    PendingWork out;
    for (const sql::Row& row : rows) {
        if (row.text("destination").empty()) {
            out.last_seq = row.number("last_seq");
            out.has_events = !row.text("event").empty();
        } else {
            out.due_destinations.push_back(row.text("destination"));
        }
    }
    return out;
}

Outcome<bool> delete_expired(sql::Database& database, uint64_t now_ms) {
    bool has_more = false;
    for (const auto& [statement, retention_ms] : EXPIRY_RULES) {
        TRY(const auto deleted,
            database.run(statement, {static_cast<int64_t>(now_ms) - retention_ms, BATCH_SIZE}));
        has_more = has_more || std::ssize(deleted) == BATCH_SIZE;
    }
    return has_more;
}

}  // namespace otento::notify
