// What messages need to know about the posts of the feed.
#pragma once

#include <wallet/notify/notifications.hpp>

namespace otento::notify {

[[nodiscard]] Outcome<bool> is_post_hidden(sql::Database& database, const std::string& post);
/// Returns true if a notification is about a bonus or a reaction whose post is hidden.
[[nodiscard]] Outcome<bool> is_about_hidden_post(sql::Database& database,
                                                 const Notification& notification);
/// Returns the names of all who got coins with the same post as this bonus, or nothing while one of
/// the post's bonuses is pending.
[[nodiscard]] Outcome<std::optional<std::vector<std::string>>> list_recipient_names(
    sql::Database& database, const Notification& bonus);

}  // namespace otento::notify
