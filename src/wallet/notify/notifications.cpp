#include <wallet/notify/notifications.hpp>

#include <common/base/hex.hpp>

#include <algorithm>

namespace otento::notify {
namespace {

constexpr size_t CHANNEL_BYTES_MAX = 250;

/// Follows the columns of the actor.
constexpr std::string_view NOTIFICATION_COLUMNS = R"(,
        n.seq, n.type, n.person, n.subject, n.amount, n.category, n.text, n.at_ms, n.is_read,
        (SELECT read_seq FROM notification_settings s WHERE s.person = n.person) AS read_seq
    FROM notifications n LEFT JOIN people p ON p.id = n.actor )";

constexpr std::string_view COUNT_UNREAD = R"(
    SELECT count(*) FROM (
        SELECT is_read FROM notifications
        WHERE person <= $1 AND (person, seq) > (
            $1, coalesce((SELECT read_seq FROM notification_settings WHERE person = $1), 0))
        ORDER BY person DESC, seq DESC LIMIT $2) newest
    WHERE is_read = 0)";

constexpr std::string_view MARK_ALL_READ = R"(
    INSERT INTO notification_settings(person, read_seq)
    VALUES ($1, (SELECT last_seq FROM notification_state))
    ON CONFLICT (person) DO UPDATE SET read_seq = excluded.read_seq)";

constexpr std::string_view SELECT_NOTIFIED = R"(
    SELECT (SELECT address FROM people p WHERE p.id = n.person) FROM notifications n
    WHERE n.seq > $1 AND n.seq <= $2)";

Notification notification_from(const sql::Row& row) {
    return {
        .seq = row.number("seq"),
        .type = row.text("type"),
        .user_id = row.text("person"),
        .actor = row.text("id").empty() ? std::nullopt : std::optional(users::user_from_row(row)),
        .subject = row.text("subject"),
        .amount = row.amount("amount"),
        .category = row.text("category"),
        .text = row.text("text"),
        .at_ms = row.natural("at_ms"),
        .read = row.flag("is_read") || row.number("seq") <= row.number("read_seq")};
}

}  // namespace

Outcome<std::vector<Notification>> list_notifications(sql::Database& database,
                                                      const std::string& user_id, int64_t before,
                                                      int64_t limit) {
    // The row comparison keeps PostgreSQL from reading all notifications by their primary key.
    static const std::string QUERY =
        users::select_users(std::string(NOTIFICATION_COLUMNS) +
                            "WHERE n.person >= $1 AND (n.person, n.seq) < ($1, $2) "
                            "ORDER BY n.person DESC, n.seq DESC LIMIT $3");
    TRY(const auto rows, database.run(QUERY, {user_id, before, limit}));
    std::vector<Notification> out;
    for (const sql::Row& row : rows) {
        out.push_back(notification_from(row));
    }
    return out;
}

Outcome<std::optional<Notification>> find_notification(sql::Database& database, int64_t seq) {
    static const std::string QUERY =
        users::select_users(std::string(NOTIFICATION_COLUMNS) + "WHERE n.seq = $1");
    TRY(const auto rows, database.run(QUERY, {seq}));
    return rows.empty() ? std::nullopt : std::optional(notification_from(rows[0]));
}

Outcome<uint64_t> count_unread(sql::Database& database, const std::string& user_id) {
    TRY(const auto rows, database.run(COUNT_UNREAD, {user_id, UNREAD_MAX}));
    return rows[0].natural();
}

Outcome<void> mark_read(sql::Database& database, const std::string& user_id,
                        std::optional<int64_t> seq) {
    TRY_VOID(
        seq ? database.run("UPDATE notifications SET is_read = 1 WHERE seq = $1 AND person = $2",
                           {*seq, user_id})
            : database.run(MARK_ALL_READ, {user_id}));
    return {};
}

Outcome<std::vector<Address>> list_notified_accounts(sql::Database& database, int64_t after,
                                                     int64_t last) {
    TRY(const auto rows, database.run(SELECT_NOTIFIED, {after, last}));
    std::vector<Address> out;
    for (const sql::Row& row : rows) {
        out.push_back(row.address());
    }
    return out;
}

Outcome<std::vector<Preferences>> read_preferences(sql::Database& database,
                                                   const std::vector<std::string>& user_ids) {
    sql::Executions keys;
    for (const std::string& id : user_ids) {
        keys.push_back({id});
    }
    TRY(const auto results,
        database.run_each("SELECT email, slack FROM notification_settings WHERE person = $1",
                          std::move(keys)));
    std::vector<Preferences> out;
    for (const std::vector<sql::Row>& rows : results) {
        out.push_back(rows.empty() ? Preferences{}
                                   : Preferences{.email = rows[0].flag("email"),
                                                 .slack = rows[0].flag("slack")});
    }
    return out;
}

Outcome<void> write_preferences(sql::Database& database, const std::string& user_id,
                                std::optional<bool> email, std::optional<bool> slack) {
    return sql::transact(database, [&]() -> Outcome<void> {
        TRY_VOID(database.run(
            "INSERT INTO notification_settings(person) VALUES ($1) ON CONFLICT DO NOTHING",
            {user_id}));
        if (email) {
            TRY_VOID(database.run("UPDATE notification_settings SET email = $2 WHERE person = $1",
                                  {user_id, int64_t{*email}}));
        }
        if (slack) {
            TRY_VOID(database.run("UPDATE notification_settings SET slack = $2 WHERE person = $1",
                                  {user_id, int64_t{*slack}}));
        }
        return {};
    });
}

Outcome<std::string> read_slack_channel(sql::Database& database) {
    TRY(const auto rows, database.run("SELECT slack_channel FROM notification_state"));
    return rows[0].text();
}

Outcome<void> write_slack_channel(sql::Database& database, const std::string& channel) {
    const auto is_forbidden = [](char c) {
        return static_cast<uint8_t>(c) <= ' ' || std::string_view("<>@/,:").contains(c);
    };
    if (channel.size() > CHANNEL_BYTES_MAX || channel == "#" ||
        std::ranges::any_of(channel, is_forbidden)) {
        return fail(INVALID_REQUEST, msg::slack_channel_invalid());
    }
    TRY_VOID(database.run("UPDATE notification_state SET slack_channel = $1", {channel}));
    return {};
}

}  // namespace otento::notify
