// Links chat accounts to wallet users, so that users can give bonuses from the chat.
#pragma once

#include <wallet/users/users.hpp>

#include <string_view>

namespace otento::chat {

using users::User;

/// Returns the code that a user types in the chat to link their chat account. It is valid for 10 to
/// 20 minutes, and can be used once.
/// @param secret  The HMAC secret that all wallet instances share.
[[nodiscard]] std::string chat_link_code(std::string_view secret, const User& user);

/// A request to link an account at the chat service to the user's wallet account.
struct ChatLinkRequest {
    std::string chat_account{};  ///< The user's ID at the chat service.
    std::string code{};          ///< The code from chat_link_code() that the user typed.
    std::string label{};         ///< The user's name at the chat service.
};
/// Links a chat account to the user who owns the code, replacing any earlier link. Returns that
/// user, or nothing if the code is wrong, was used or has expired.
[[nodiscard]] Outcome<std::optional<User>> link_chat_account(sql::Database& database,
                                                             std::string_view secret,
                                                             const ChatLinkRequest& request);
/// Returns the user to whom a chat account is linked, if any.
[[nodiscard]] Outcome<std::optional<User>> find_chat_user(sql::Database& database,
                                                          const std::string& chat_account);

/// A chat account that can give bonuses in a user's name.
struct ChatLink {
    std::string chat_account{};
    std::string label{};      ///< The name at the chat service. Empty if it is unknown.
    uint64_t created_ms = 0;  ///< The time of linking. 0 if it is unknown.
};
/// Returns the chat accounts that are linked to a user.
[[nodiscard]] Outcome<std::vector<ChatLink>> list_chat_links(sql::Database& database,
                                                             const User& user);
/// Removes the link from a chat account to this user, if it exists.
[[nodiscard]] Outcome<void> unlink_chat_account(sql::Database& database, const User& user,
                                                const std::string& chat_account);

/// Makes links end when their user is disabled, and follow a user who is merged.
void keep_chat_links_current();

}  // namespace otento::chat
