#include <wallet/users/sessions.hpp>

#include <common/base/hex.hpp>
#include <common/crypto/keccak.hpp>
#include <wallet/store/metadata.hpp>

#include <fmt/format.h>

#include <algorithm>

namespace otento::users {
namespace {

using store::now_ms;

/// A deprecated alias of ADMIN_SCOPE, which clients may send and stored tokens may have.
constexpr std::string_view ADMIN_SCOPE_ALIAS = "office";
constexpr std::string_view SCOPES[] = {"read",    "pay",       "bonus",
                                       "metrics", ADMIN_SCOPE, ADMIN_SCOPE_ALIAS};
constexpr uint64_t SESSION_LIFETIME_MS = uint64_t{12} * 3600 * 1000;  // Covers a working day.
constexpr uint64_t TOKEN_DAY_MS = uint64_t{24} * 3600 * 1000;
constexpr size_t TOKEN_NAME_BYTES_MAX = 200;
constexpr int64_t TOKENS_PER_USER_MAX = 100;

constexpr std::string_view USER_OF_SESSION = R"(, s.csrf
    FROM sessions s JOIN people p ON p.id = s.person
    WHERE s.hash = $1 AND s.expires_ms > $2 AND p.active = 1)";

constexpr std::string_view USER_OF_TOKEN = R"(, t.scopes
    FROM tokens t JOIN people p ON p.id = t.person
    WHERE t.hash = $1 AND (t.expires_ms = 0 OR t.expires_ms > $2) AND p.active = 1)";

constexpr std::string_view INSERT_TOKEN = R"(
    INSERT INTO tokens(hash, person, name, scopes, created_ms, expires_ms)
    VALUES ($1, $2, $3, $4, $5, $6))";

Outcome<std::string> join_scopes(const std::vector<std::string>& scopes) {
    const auto is_scope = [](const std::string& scope) {
        return std::ranges::find(SCOPES, scope) != std::end(SCOPES);
    };
    if (scopes.empty() || scopes.size() > std::size(SCOPES) ||
        !std::ranges::all_of(scopes, is_scope)) {
        return fail(INVALID_REQUEST, msg::token_needs_scope());
    }
    return fmt::format("{}", fmt::join(scopes, " "));
}

std::string hash_of_token(std::string_view token) {
    return to_hex(crypto::keccak256(bytes_of(token)));
}

}  // namespace

Outcome<std::string> begin_session(sql::Database& database, const User& user) {
    std::string token = store::new_id() + store::new_id();
    TRY_VOID(database.run("DELETE FROM sessions WHERE expires_ms < $1",
                          {static_cast<int64_t>(now_ms())}));
    TRY_VOID(
        database.run("INSERT INTO sessions(hash, person, csrf, expires_ms) VALUES ($1, $2, $3, $4)",
                     {hash_of_token(token), user.id, store::new_id(),
                      static_cast<int64_t>(now_ms() + SESSION_LIFETIME_MS)}));
    return token;
}

Outcome<std::optional<Session>> find_session(sql::Database& database, std::string_view token) {
    if (token.empty()) {
        return std::optional<Session>{};
    }
    static const std::string QUERY = select_users(USER_OF_SESSION);
    TRY(const auto rows,
        database.run(QUERY, {hash_of_token(token), static_cast<int64_t>(now_ms())}));
    if (rows.empty()) {
        return std::optional<Session>{};
    }
    return std::optional(Session{.user = user_from_row(rows[0]), .csrf = rows[0].text("csrf")});
}

Outcome<std::string> create_token(sql::Database& database, const User& user,
                                  const std::string& name, const std::vector<std::string>& scopes,
                                  uint64_t days) {
    TRY(const std::string scope_list, join_scopes(scopes));
    if (name.empty() || name.size() > TOKEN_NAME_BYTES_MAX) {
        return fail(INVALID_REQUEST, msg::token_name_invalid({.max = TOKEN_NAME_BYTES_MAX}));
    }
    if (days == 0 || days > TOKEN_DAYS_MAX) {
        return fail(INVALID_REQUEST, msg::token_expiry_invalid({.max = TOKEN_DAYS_MAX}));
    }
    return sql::transact(database, [&]() -> Outcome<std::string> {
        TRY_VOID(lock_users(database));
        TRY(const auto count,
            database.run("SELECT count(*) FROM tokens WHERE person = $1", {user.id}));
        if (count[0].number() >= TOKENS_PER_USER_MAX) {
            return fail(TOO_MANY_TOKENS, msg::too_many_tokens({.max = TOKENS_PER_USER_MAX}));
        }
        std::string token = "otento_" + store::new_id() + store::new_id();
        const uint64_t now = now_ms();
        const auto inserted =
            database.run(INSERT_TOKEN, {hash_of_token(token), user.id, name, scope_list,
                                        static_cast<int64_t>(now),
                                        static_cast<int64_t>(now + days * TOKEN_DAY_MS)});
        if (!inserted && inserted.error().already_exists) {
            return fail(TOKEN_NAME_TAKEN, msg::token_name_taken());
        }
        TRY_VOID(inserted);
        return token;
    });
}

Outcome<std::optional<Session>> find_token(sql::Database& database, std::string_view token) {
    static const std::string QUERY = select_users(USER_OF_TOKEN);
    TRY(const auto rows,
        database.run(QUERY, {hash_of_token(token), static_cast<int64_t>(now_ms())}));
    if (rows.empty()) {
        return std::optional<Session>{};
    }
    Session out{.user = user_from_row(rows[0])};
    const std::string scopes = rows[0].text("scopes") + " ";
    for (size_t at = 0, end = 0; (end = scopes.find(' ', at)) != std::string::npos; at = end + 1) {
        const std::string_view scope = std::string_view(scopes).substr(at, end - at);
        out.scopes.emplace_back(scope == ADMIN_SCOPE_ALIAS ? ADMIN_SCOPE : scope);
    }
    return std::optional(std::move(out));
}

Outcome<std::vector<Token>> list_tokens(sql::Database& database, const User& user) {
    TRY(const auto rows, database.run("SELECT name, scopes, created_ms, expires_ms FROM tokens "
                                      "WHERE person = $1 ORDER BY name",
                                      {user.id}));
    std::vector<Token> out;
    for (const sql::Row& row : rows) {
        out.push_back({.name = row.text("name"),
                       .scopes = row.text("scopes"),
                       .created_ms = row.natural("created_ms"),
                       .expires_ms = row.natural("expires_ms")});
    }
    return out;
}

Outcome<void> revoke_token(sql::Database& database, const User& user, const std::string& name) {
    TRY_VOID(database.run("DELETE FROM tokens WHERE person = $1 AND name = $2", {user.id, name}));
    return {};
}

Outcome<void> end_session(sql::Database& database, std::string_view token) {
    TRY_VOID(database.run("DELETE FROM sessions WHERE hash = $1", {hash_of_token(token)}));
    return {};
}

}  // namespace otento::users
