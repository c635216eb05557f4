// Each user's stored notifications, and their choice of email and Slack.
#pragma once

#include <common/base/uint256.hpp>
#include <wallet/users/users.hpp>

namespace otento::notify {

// The types that come from the index. store/events.hpp has the others. The text is the
// payment's message. The subject is its transaction, or the post for a reaction.
inline constexpr std::string_view BONUS_RECEIVED = "bonus.received";
inline constexpr std::string_view REACTION_RECEIVED = "reaction.received";
inline constexpr std::string_view TRANSFER_RECEIVED = "transfer.received";
inline constexpr std::string_view MINT_RECEIVED = "mint.received";
/// Goes only to webhooks.
inline constexpr std::string_view COINS_BURNED = "coins.burned";

/// count_unread() looks at no more than this many of a user's newest notifications.
inline constexpr int64_t UNREAD_MAX = 1'000;

/// The facts of a notification. wording.hpp turns them into a sentence when it is read.
struct Notification {
    int64_t seq = 0;
    std::string type{};
    std::string user_id{};
    std::optional<users::User> actor{};
    std::string subject{};
    uint256 amount{};
    std::string category{};  ///< The company value of a bonus.
    std::string text{};
    uint64_t at_ms = 0;
    bool read = false;
};

/// Returns up to `limit` notifications of a user that are older than `before`, newest first.
[[nodiscard]] Outcome<std::vector<Notification>> list_notifications(sql::Database& database,
                                                                    const std::string& user_id,
                                                                    int64_t before, int64_t limit);
[[nodiscard]] Outcome<std::optional<Notification>> find_notification(sql::Database& database,
                                                                     int64_t seq);
[[nodiscard]] Outcome<uint64_t> count_unread(sql::Database& database, const std::string& user_id);
/// Marks one of a user's notifications as read, or all of them if `seq` has no value.
[[nodiscard]] Outcome<void> mark_read(sql::Database& database, const std::string& user_id,
                                      std::optional<int64_t> seq);
/// Returns the addresses of the users who got the notifications after `after` up to `last`.
[[nodiscard]] Outcome<std::vector<Address>> list_notified_accounts(sql::Database& database,
                                                                   int64_t after, int64_t last);

struct Preferences {
    bool email = true;
    bool slack = true;
};
/// Returns the preferences of these users, in the same order.
[[nodiscard]] Outcome<std::vector<Preferences>> read_preferences(
    sql::Database& database, const std::vector<std::string>& user_ids);
/// Changes the preferences that have a value.
[[nodiscard]] Outcome<void> write_preferences(sql::Database& database, const std::string& user_id,
                                              std::optional<bool> email, std::optional<bool> slack);

/// Returns the Slack channel to which bonuses are posted, or an empty string.
[[nodiscard]] Outcome<std::string> read_slack_channel(sql::Database& database);
/// Stores a channel's ID or name, or an empty string for none. Fails with INVALID_REQUEST.
[[nodiscard]] Outcome<void> write_slack_channel(sql::Database& database,
                                                const std::string& channel);

}  // namespace otento::notify
