// Remembers chat commands whose bonus was still pending when the wallet had to respond, so that any
// wallet instance can report the outcome later, also after a restart.
#pragma once

#include <wallet/messages/error.hpp>
#include <wallet/sql/database.hpp>

#include <vector>

namespace otento::chat {

struct ChatReply {
    std::string payment_id{};
    std::string url{};           ///< The URL to which the outcome is posted.
    std::string announcement{};  ///< The text to post if the bonus is confirmed.
};

/// Stores a reply for 30 minutes, which is how long Slack accepts it. A payment has one reply.
[[nodiscard]] Outcome<void> store_chat_reply(sql::Database& database, const ChatReply& reply);
/// Returns some replies whose payments have finished. No wallet instance gets them again for a
/// minute, and then only if delete_chat_reply() was not called.
[[nodiscard]] Outcome<std::vector<ChatReply>> claim_chat_replies(sql::Database& database);
/// Forgets the reply for a payment.
[[nodiscard]] Outcome<void> delete_chat_reply(sql::Database& database,
                                              const std::string& payment_id);

}  // namespace otento::chat
