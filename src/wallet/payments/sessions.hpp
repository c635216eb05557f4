// Who is logged in. What a browser holds is not in the database, only its hash.
#pragma once

#include <wallet/payments/users.hpp>

namespace otento::payments {

struct Session {
    User user{};
    std::string csrf{};  ///< Comes with whatever changes something, besides the cookie.
    /// What a program may do for that person; empty: it is a browser, and may do everything.
    std::vector<std::string> scopes{};
};

/// @return  What the browser keeps.
[[nodiscard]] Outcome<std::string> begin_session(sql::Database& database, const User& user);
/// Empty: there is none, it has ended, or the person was switched off.
[[nodiscard]] Outcome<std::optional<Session>> find_session(sql::Database& database,
                                                           std::string_view token);
/// Of a program, which does not end until it is revoked.
struct Token {
    std::string name{};
    std::string scopes{};  ///< With spaces between them.
    uint64_t created_ms = 0;
};
/// @return  What the program sends; it is shown once.
[[nodiscard]] Outcome<std::string> create_token(sql::Database& database, const User& user,
                                                const std::string& name,
                                                const std::vector<std::string>& scopes);
[[nodiscard]] Outcome<std::optional<Session>> find_token(sql::Database& database,
                                                         std::string_view token);
[[nodiscard]] Outcome<std::vector<Token>> list_tokens(sql::Database& database, const User& user);
[[nodiscard]] Outcome<void> revoke_token(sql::Database& database, const User& user,
                                         const std::string& name);
[[nodiscard]] Outcome<void> end_session(sql::Database& database, std::string_view token);

}  // namespace otento::payments
