// Browser sessions and API tokens. The database stores only the hashes of their secrets.
#pragma once

#include <wallet/users/users.hpp>

namespace otento::users {

/// The API token scope that allows the routes below /api/admin/.
inline constexpr std::string_view ADMIN_SCOPE = "admin";

/// The authenticated caller of a request.
struct Session {
    User user{};
    /// The CSRF token that a browser must send with each POST. Empty if the caller authenticated
    /// with a bearer token.
    std::string csrf{};
    /// The scopes of the API token with which the caller authenticated. Empty for other login
    /// methods, where only the user's role limits access.
    std::vector<std::string> scopes{};
};

/// Creates a browser session that lasts 12 hours, and returns the value for its cookie.
[[nodiscard]] Outcome<std::string> begin_session(sql::Database& database, const User& user);
/// Returns the session for a cookie value, or nothing if it is unknown, has expired or belongs to a
/// disabled user.
[[nodiscard]] Outcome<std::optional<Session>> find_session(sql::Database& database,
                                                           std::string_view token);
/// Deletes the browser session with this cookie value.
[[nodiscard]] Outcome<void> end_session(sql::Database& database, std::string_view token);

/// The description of an API token, without its secret.
struct Token {
    std::string name{};
    /// The API token's scopes as given when it was created, separated by spaces.
    std::string scopes{};
    uint64_t created_ms = 0;
    uint64_t expires_ms = 0;  ///< 0 for a token of an earlier release, which never expires.
};
inline constexpr uint64_t TOKEN_DAYS_DEFAULT = 90;
inline constexpr uint64_t TOKEN_DAYS_MAX = 366;
/// Creates an API token that expires after `days`, and returns its secret, which cannot be
/// retrieved later.
[[nodiscard]] Outcome<std::string> create_token(sql::Database& database, const User& user,
                                                const std::string& name,
                                                const std::vector<std::string>& scopes,
                                                uint64_t days = TOKEN_DAYS_DEFAULT);
/// Returns the session for an API token, or nothing if it is unknown, has expired, was revoked or
/// belongs to a disabled user.
[[nodiscard]] Outcome<std::optional<Session>> find_token(sql::Database& database,
                                                         std::string_view token);
/// Returns the user's API tokens, sorted by name.
[[nodiscard]] Outcome<std::vector<Token>> list_tokens(sql::Database& database, const User& user);
/// Deletes the user's API token with this name, if it exists.
[[nodiscard]] Outcome<void> revoke_token(sql::Database& database, const User& user,
                                         const std::string& name);

}  // namespace otento::users
