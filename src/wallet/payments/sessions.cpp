#include <wallet/payments/sessions.hpp>

#include <common/base/hex.hpp>
#include <common/crypto/keccak.hpp>
#include <wallet/payments/metadata.hpp>

#include <algorithm>

namespace otento::payments {
namespace {

/// A deprecated alias of ADMIN_SCOPE, which clients may send and stored tokens may have.
constexpr std::string_view ADMIN_SCOPE_ALIAS = "office";
constexpr std::string_view SCOPES[] = {"read", "pay", "bonus", ADMIN_SCOPE, ADMIN_SCOPE_ALIAS};
constexpr uint64_t SESSION_LIFETIME_MS = uint64_t{12} * 3600 * 1000;  // Covers a working day.

std::string hash_of_token(std::string_view token) {
    return to_hex(crypto::keccak256(bytes_of(token)));
}

}  // namespace

Outcome<std::string> begin_session(sql::Database& database, const User& user) {
    std::string token = new_id() + new_id();
    TRY_VOID(database.run("DELETE FROM sessions WHERE expires_ms < $1",
                          {static_cast<int64_t>(now_ms())}));
    TRY_VOID(
        database.run("INSERT INTO sessions(hash, person, csrf, expires_ms) VALUES ($1, $2, $3, $4)",
                     {hash_of_token(token), user.id, new_id(),
                      static_cast<int64_t>(now_ms() + SESSION_LIFETIME_MS)}));
    return token;
}

Outcome<std::optional<Session>> find_session(sql::Database& database, std::string_view token) {
    TRY(const auto rows,
        database.run("SELECT person, csrf FROM sessions WHERE hash = $1 AND expires_ms > $2",
                     {hash_of_token(token), static_cast<int64_t>(now_ms())}));
    if (token.empty() || rows.empty()) {
        return std::optional<Session>{};
    }
    TRY(auto user, find_user(database, rows[0].text(0)));
    return user && user->active
               ? std::optional(Session{.user = *std::move(user), .csrf = rows[0].text(1)})
               : std::nullopt;
}

Outcome<std::string> create_token(sql::Database& database, const User& user,
                                  const std::string& name, const std::vector<std::string>& scopes) {
    const auto is_scope = [](const std::string& scope) {
        return std::ranges::find(SCOPES, scope) != std::end(SCOPES);
    };
    if (name.empty() || scopes.empty() || !std::ranges::all_of(scopes, is_scope)) {
        return Err(Error(
            INVALID_REQUEST,
            "a token needs a name and at least one of the scopes read, pay, bonus and admin"));
    }
    std::string scope_list;
    for (const std::string& scope : scopes) {
        scope_list += (scope_list.empty() ? "" : " ") + scope;
    }
    std::string token = "otento_" + new_id() + new_id();
    const auto inserted = database.run(
        "INSERT INTO tokens(hash, person, name, scopes, created_ms) VALUES ($1, $2, $3, $4, $5)",
        {hash_of_token(token), user.id, name, scope_list, static_cast<int64_t>(now_ms())});
    if (!inserted && inserted.error().already_exists) {
        return Err(
            Error(TOKEN_NAME_TAKEN,
                  "you already have a token with this name; revoke it or choose another name"));
    }
    TRY_VOID(inserted);
    return token;
}

Outcome<std::optional<Session>> find_token(sql::Database& database, std::string_view token) {
    TRY(const auto rows,
        database.run("SELECT person, scopes FROM tokens WHERE hash = $1", {hash_of_token(token)}));
    if (rows.empty()) {
        return std::optional<Session>{};
    }
    TRY(auto user, find_user(database, rows[0].text(0)));
    if (!user || !user->active) {
        return std::optional<Session>{};
    }
    Session out{.user = *std::move(user)};
    const std::string scopes = rows[0].text(1) + " ";
    for (size_t at = 0, end = 0; (end = scopes.find(' ', at)) != std::string::npos; at = end + 1) {
        const std::string_view scope = std::string_view(scopes).substr(at, end - at);
        out.scopes.emplace_back(scope == ADMIN_SCOPE_ALIAS ? ADMIN_SCOPE : scope);
    }
    return std::optional(std::move(out));
}

Outcome<std::vector<Token>> list_tokens(sql::Database& database, const User& user) {
    TRY(const auto rows,
        database.run("SELECT name, scopes, created_ms FROM tokens WHERE person = $1 ORDER BY name",
                     {user.id}));
    std::vector<Token> out;
    for (const sql::Row& row : rows) {
        out.push_back({.name = row.text(0),
                       .scopes = row.text(1),
                       .created_ms = static_cast<uint64_t>(row.number(2))});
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

}  // namespace otento::payments
