#include <wallet/payments/chat_links.hpp>

#include <common/base/hex.hpp>
#include <common/jwt/sign.hpp>
#include <wallet/payments/metadata.hpp>

#include <fmt/format.h>

namespace otento::payments {
namespace {

/// How often the code that links a chat account to a wallet user changes. The previous code is
/// still accepted.
constexpr uint64_t CODE_INTERVAL_MS = 600'000;
// A link code is a prefix of the user ID followed by a prefix of an HMAC.
constexpr size_t CODE_ID_DIGITS = 8;
constexpr size_t CODE_HMAC_DIGITS = 8;

constexpr std::string_view UPSERT_CHAT_LINK = R"(
    INSERT INTO chats(account, person) VALUES ($1, $2)
    ON CONFLICT (account) DO UPDATE SET person = excluded.person)";

std::string code_for_interval(std::string_view secret, const User& user, uint64_t interval) {
    const std::string hmac = to_hex(
        jwt::hmac_sha256(bytes_of(secret), bytes_of(fmt::format("chat {} {}", user.id, interval))));
    return user.id.substr(0, CODE_ID_DIGITS) + hmac.substr(0, CODE_HMAC_DIGITS);
}

}  // namespace

std::string chat_link_code(std::string_view secret, const User& user) {
    return code_for_interval(secret, user, now_ms() / CODE_INTERVAL_MS);
}

Outcome<std::optional<User>> link_chat_account(sql::Database& database, std::string_view secret,
                                               const ChatLinkRequest& request) {
    const uint64_t interval = now_ms() / CODE_INTERVAL_MS;
    TRY(const auto rows, database.run("SELECT id FROM people WHERE substr(id, 1, 8) = $1",
                                      {request.code.substr(0, CODE_ID_DIGITS)}));
    for (const sql::Row& row : rows) {
        TRY(auto user, find_user(database, row.text(0)));
        if (user && (request.code == code_for_interval(secret, *user, interval) ||
                     request.code == code_for_interval(secret, *user, interval - 1))) {
            TRY_VOID(database.run(UPSERT_CHAT_LINK, {request.chat_account, user->id}));
            return user;
        }
    }
    return std::optional<User>{};
}

Outcome<std::optional<User>> find_chat_user(sql::Database& database,
                                            const std::string& chat_account) {
    TRY(const auto rows,
        database.run("SELECT person FROM chats WHERE account = $1", {chat_account}));
    if (rows.empty()) {
        return std::optional<User>{};
    }
    return find_user(database, rows[0].text(0));
}

}  // namespace otento::payments
