// Links chat accounts to wallet users, so that users can give bonuses from the chat.
#pragma once

#include <wallet/payments/users.hpp>

#include <string_view>

namespace otento::payments {

/// Returns the code that a user types in the chat to link their chat account. It is valid for 10 to
/// 20 minutes.
/// @param secret  The HMAC secret that all wallet instances share.
[[nodiscard]] std::string chat_link_code(std::string_view secret, const User& user);

/// A request to link an account at the chat service to the user's wallet account.
struct ChatLinkRequest {
    std::string chat_account{};  ///< The user's ID at the chat service.
    std::string code{};          ///< The code from chat_link_code() that the user typed.
};
/// Links a chat account to the user who owns the code, replacing any earlier link. Returns that
/// user, or nothing if the code is wrong or has expired.
[[nodiscard]] Outcome<std::optional<User>> link_chat_account(sql::Database& database,
                                                             std::string_view secret,
                                                             const ChatLinkRequest& request);
/// Returns the user to whom a chat account is linked, if any.
[[nodiscard]] Outcome<std::optional<User>> find_chat_user(sql::Database& database,
                                                          const std::string& chat_account);

}  // namespace otento::payments
