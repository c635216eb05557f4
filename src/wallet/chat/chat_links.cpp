#include <wallet/chat/chat_links.hpp>

#include <common/base/hex.hpp>
#include <common/jwt/sign.hpp>
#include <wallet/accounts/merges.hpp>
#include <wallet/store/metadata.hpp>
#include <wallet/users/user_text.hpp>

#include <fmt/format.h>

namespace otento::chat {
namespace {

using store::now_ms;

/// How often the code that links a chat account to a wallet user changes. The previous code is
/// still accepted.
constexpr uint64_t CODE_INTERVAL_MS = 600'000;
// A link code is a prefix of the user ID followed by a prefix of an HMAC.
constexpr size_t CODE_ID_DIGITS = 8;
constexpr size_t CODE_HMAC_DIGITS = 16;
constexpr size_t CHAT_LABEL_BYTES_MAX = 200;

constexpr std::string_view UPSERT_CHAT_LINK = R"(
    INSERT INTO chats(account, person, label, created_ms) VALUES ($1, $2, $3, $4)
    ON CONFLICT (account) DO UPDATE
    SET person = excluded.person, label = excluded.label, created_ms = excluded.created_ms)";

constexpr std::string_view USE_CHAT_CODE = R"(
    UPDATE people SET chat_link_count = chat_link_count + 1
    WHERE id = $1 AND chat_link_count = $2 RETURNING id)";

/// Returns a link code. It depends on the number of codes used so far, so using it invalidates it.
std::string code_for_interval(std::string_view secret, const User& user, uint64_t interval) {
    const std::string text = fmt::format("chat {} {} {}", user.id, interval, user.chat_link_count);
    const std::string hmac = to_hex(jwt::hmac_sha256(bytes_of(secret), bytes_of(text)));
    return user.id.substr(0, CODE_ID_DIGITS) + hmac.substr(0, CODE_HMAC_DIGITS);
}

Outcome<std::optional<User>> use_chat_code(sql::Database& database, const User& user,
                                           const ChatLinkRequest& request) {
    return sql::transact(database, [&]() -> Outcome<std::optional<User>> {
        TRY(const auto used, database.run(USE_CHAT_CODE, {user.id, user.chat_link_count}));
        if (used.empty()) {
            return std::optional<User>{};
        }
        TRY_VOID(database.run(UPSERT_CHAT_LINK, {request.chat_account, user.id,
                                                 std::string(users::valid_prefix(
                                                     request.label, CHAT_LABEL_BYTES_MAX)),
                                                 static_cast<int64_t>(now_ms())}));
        return std::optional(user);
    });
}

}  // namespace

std::string chat_link_code(std::string_view secret, const User& user) {
    return code_for_interval(secret, user, now_ms() / CODE_INTERVAL_MS);
}

Outcome<std::optional<User>> link_chat_account(sql::Database& database, std::string_view secret,
                                               const ChatLinkRequest& request) {
    if (request.code.size() != CODE_ID_DIGITS + CODE_HMAC_DIGITS || !from_hex(request.code)) {
        return std::optional<User>{};
    }
    const uint64_t interval = now_ms() / CODE_INTERVAL_MS;
    const std::string prefix = request.code.substr(0, CODE_ID_DIGITS);
    TRY(const auto rows,
        database.run(users::select_users("FROM people p WHERE p.id >= $1 AND p.id < $2"),
                     {prefix, prefix + "g"}));
    for (const sql::Row& row : rows) {
        const User user = users::user_from_row(row);
        if (user.active && (request.code == code_for_interval(secret, user, interval) ||
                            request.code == code_for_interval(secret, user, interval - 1))) {
            return use_chat_code(database, user, request);
        }
    }
    return std::optional<User>{};
}

Outcome<std::vector<ChatLink>> list_chat_links(sql::Database& database, const User& user) {
    TRY(const auto rows,
        database.run(
            "SELECT account, label, created_ms FROM chats WHERE person = $1 ORDER BY account",
            {user.id}));
    std::vector<ChatLink> out;
    for (const sql::Row& row : rows) {
        out.push_back({.chat_account = row.text("account"),
                       .label = row.text("label"),
                       .created_ms = row.natural("created_ms")});
    }
    return out;
}

Outcome<void> unlink_chat_account(sql::Database& database, const User& user,
                                  const std::string& chat_account) {
    TRY_VOID(database.run("DELETE FROM chats WHERE account = $1 AND person = $2",
                          {chat_account, user.id}));
    return {};
}

Outcome<std::optional<User>> find_chat_user(sql::Database& database,
                                            const std::string& chat_account) {
    TRY(const auto rows,
        database.run("SELECT person FROM chats WHERE account = $1", {chat_account}));
    if (rows.empty()) {
        return std::optional<User>{};
    }
    return users::find_user(database, rows[0].text());
}

void keep_chat_links_current() {
    users::on_access_revoked.add([](sql::Database& database, const User& user) -> Outcome<void> {
        TRY_VOID(database.run("DELETE FROM chats WHERE person = $1", {user.id}));
        return {};
    });
    accounts::on_users_merged.add(
        [](sql::Database& database, const accounts::Merge& merge) -> Outcome<void> {
            TRY_VOID(database.run("UPDATE chats SET person = $2 WHERE person = $1",
                                  {merge.duplicate.id, merge.kept.id}));
            return {};
        });
}

}  // namespace otento::chat
