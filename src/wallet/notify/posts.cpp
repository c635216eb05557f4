#include <wallet/notify/posts.hpp>

#include <wallet/social/hidden_posts.hpp>
#include <wallet/store/events.hpp>

namespace otento::notify {
namespace {

/// Follows the columns of a recipient. It finds no row for a bonus that is a post by itself.
constexpr std::string_view POST_RECIPIENTS = R"(, b.state
    FROM post_payments l JOIN payments b ON b.id = l.payment JOIN people p ON p.id = b.receiver
    WHERE l.request = (SELECT request FROM post_payments
                       WHERE payment = (SELECT id FROM payments WHERE tx = $1))
    ORDER BY b.nonce)";

}  // namespace

Outcome<bool> is_post_hidden(sql::Database& database, const std::string& post) {
    TRY(const auto rows,
        database.run("SELECT outcome FROM post_moderation WHERE post = $1", {post}));
    return !rows.empty() && rows[0].text() == "hidden";
}

Outcome<bool> is_about_hidden_post(sql::Database& database, const Notification& notification) {
    if (notification.type == BONUS_RECEIVED) {
        return social::is_message_hidden(database, notification.subject);
    }
    if (notification.type == REACTION_RECEIVED || notification.type == store::REACTION_ADDED) {
        return is_post_hidden(database, notification.subject);
    }
    return false;
}

Outcome<std::optional<std::vector<std::string>>> list_recipient_names(sql::Database& database,
                                                                      const Notification& bonus) {
    TRY(const auto rows, database.run(users::select_users(POST_RECIPIENTS), {bonus.subject}));
    std::vector<std::string> names;
    for (const sql::Row& row : rows) {
        const std::string state = row.text("state");
        if (state == "sending") {
            return std::optional<std::vector<std::string>>{};
        }
        if (state == "done") {
            names.push_back(users::colleague_name(users::user_from_row(row)));
        }
    }
    if (names.empty()) {
        TRY(const auto user, users::find_user(database, bonus.user_id));
        names.push_back(user ? users::colleague_name(*user) : "");
    }
    return std::optional(std::move(names));
}

}  // namespace otento::notify
