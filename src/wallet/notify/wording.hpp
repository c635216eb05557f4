// Puts notifications into words.
#pragma once

#include <wallet/notify/notifications.hpp>
#include <wallet/users/company.hpp>

namespace otento::notify {

/// What a sentence depends on besides the notification.
struct Audience {
    const store::Coin& coin;
    const users::Company& company;
    Language language;
};

/// All texts are plain, and may contain what users typed.
struct Description {
    std::string sentence{};
    std::string message{};  ///< The other user's message or reason, or empty.
    /// True if the message is shown only in the wallet, and not sent by email or Slack.
    bool is_private = false;
    std::string link{};  ///< A page route, such as "#/history".
};
[[nodiscard]] Description word_notification(const Notification& notification,
                                            const Audience& audience);
/// Returns the sentence that announces a bonus to all colleagues.
[[nodiscard]] std::string announce_bonus(const Notification& bonus,
                                         const std::vector<std::string>& recipient_names,
                                         const Audience& audience);

}  // namespace otento::notify
