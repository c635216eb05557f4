#include <wallet/chat/chat_replies.hpp>

#include <wallet/store/metadata.hpp>

namespace otento::chat {
namespace {

using store::now_ms;

constexpr int64_t CHAT_REPLY_LIFETIME_MS = int64_t{30} * 60'000;
constexpr int64_t CHAT_REPLY_RETRY_MS = 60'000;

constexpr std::string_view INSERT_CHAT_REPLY = R"(
    INSERT INTO chat_replies(payment, url, announcement, due_ms, expires_ms)
    VALUES ($1, $2, $3, 0, $4) ON CONFLICT DO NOTHING)";

constexpr std::string_view SELECT_DUE_CHAT_REPLIES = R"(
    SELECT r.payment, r.url, r.announcement, r.expires_ms FROM chat_replies r
    WHERE r.expires_ms <= $1
       OR (r.due_ms <= $1 AND (SELECT q.state FROM payments q WHERE q.id = r.payment) <> 'sending')
    LIMIT 8)";

constexpr std::string_view CLAIM_CHAT_REPLY = R"(
    UPDATE chat_replies SET due_ms = $3 WHERE payment = $1 AND due_ms <= $2 RETURNING payment)";

}  // namespace

Outcome<void> store_chat_reply(sql::Database& database, const ChatReply& reply) {
    TRY_VOID(
        database.run(INSERT_CHAT_REPLY, {reply.payment_id, reply.url, reply.announcement,
                                         static_cast<int64_t>(now_ms()) + CHAT_REPLY_LIFETIME_MS}));
    return {};
}

Outcome<std::vector<ChatReply>> claim_chat_replies(sql::Database& database) {
    const auto now = static_cast<int64_t>(now_ms());
    TRY(const auto rows, database.run(SELECT_DUE_CHAT_REPLIES, {now}));
    std::vector<ChatReply> out;
    for (const sql::Row& row : rows) {
        if (row.number("expires_ms") <= now) {
            TRY_VOID(delete_chat_reply(database, row.text("payment")));
            continue;
        }
        TRY(const auto claimed,
            database.run(CLAIM_CHAT_REPLY, {row.text("payment"), now, now + CHAT_REPLY_RETRY_MS}));
        if (!claimed.empty()) {
            out.push_back({.payment_id = row.text("payment"),
                           .url = row.text("url"),
                           .announcement = row.text("announcement")});
        }
    }
    return out;
}

Outcome<void> delete_chat_reply(sql::Database& database, const std::string& payment_id) {
    TRY_VOID(database.run("DELETE FROM chat_replies WHERE payment = $1", {payment_id}));
    return {};
}

}  // namespace otento::chat
