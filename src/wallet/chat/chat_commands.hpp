// Runs slash commands, and responds within Slack's three seconds whatever the database, the signer
// and the ledger do. An outcome that is known only later goes to the command's response URL.
#pragma once

#include <wallet/api/routes.hpp>

namespace otento::chat {

struct ChatMessage {
    std::string text{};
    bool to_channel = false;  ///< If false, only the sender of the command sees the message.
};
void describe(api::Output& out, const ChatMessage& message);

/// A slash command whose signature has been verified.
struct ChatRequest {
    std::string account{};  ///< The sender's ID at the chat service.
    std::string account_name{};
    std::string command{};  ///< The name of the slash command, such as "/sun".
    std::string text{};
    std::string idempotency_key{};
    std::string response_url{};
};

/// Starts to run a command on another thread, which calls `respond` once.
void start_chat_command(api::Context& context, ChatRequest request, api::Responder respond);

/// The background job that posts the outcomes of bonuses that have finished after the response.
[[nodiscard]] Outcome<bool> post_chat_replies(api::Context& context, sql::Database& database);

}  // namespace otento::chat
