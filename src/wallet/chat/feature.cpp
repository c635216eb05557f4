// Handlers for giving bonuses with a chat slash command. Requests must be signed in Slack's format:
// https://api.slack.com/authentication/verifying-requests-from-slack
#include <wallet/chat/feature.hpp>

#include <common/base/hex.hpp>
#include <common/jwt/sign.hpp>
#include <wallet/api/access.hpp>
#include <wallet/chat/chat_commands.hpp>
#include <wallet/chat/chat_links.hpp>

#include <charconv>

namespace otento::chat {
namespace {

using api::Output;
using api::Request;

/// The maximum difference between a chat command's timestamp and the current time. It limits replay
/// attacks.
constexpr uint64_t TIMESTAMP_TOLERANCE_S = 300;

/// Returns true if the request has a recent timestamp and the chat service's signature.
bool has_valid_signature(const Request& request) {
    const std::string& secret = request.context.settings.chat_secret;
    const std::string time = request.header("x-slack-request-timestamp");
    uint64_t at_s = 0;
    std::from_chars(time.data(), time.data() + time.size(), at_s);
    const uint64_t now_s = store::now_ms() / 1000;
    const std::string text = "v0:" + time + ":" + request.http.body;
    const std::string expected = "v0=" + to_hex(jwt::hmac_sha256(bytes_of(secret), bytes_of(text)));
    // Compare HMACs of the signatures, so that timing reveals nothing about the expected one.
    const auto blind = [&](std::string_view signature) {
        return jwt::hmac_sha256(bytes_of(request.context.settings.shared_secret),
                                bytes_of(signature));
    };
    return !secret.empty() && at_s + TIMESTAMP_TOLERANCE_S > now_s &&
           at_s < now_s + TIMESTAMP_TOLERANCE_S &&
           blind(expected) == blind(request.header("x-slack-signature"));
}

struct ChatCode {
    std::string code{};
};
void describe(Output& out, const ChatCode& link) {
    out.type("ChatCode").field("code", link.code, "Valid once, and for at least ten minutes");
}

Outcome<ChatCode> get_chat_code(Request& request) {
    return ChatCode{chat_link_code(request.context.settings.shared_secret, request.caller())};
}

Outcome<std::vector<ChatLink>> get_chat_links(Request& request) {
    return list_chat_links(request.database, request.caller());
}

struct Unlink : api::Input {
    std::string account = required("account", "The chat account's ID");
};

Outcome<api::Nothing> post_chat_unlink(Request& request, const Unlink& in) {
    TRY_VOID(unlink_chat_account(request.database, request.caller(), in.account));
    return api::Nothing{};
}

struct SlashCommand : api::Input {
    ChatRequest chat{
        .account =
            optional("user_id", "The sender's ID at the chat service; required for a command"),
        .account_name = optional("user_name", "The sender's name at the chat service"),
        .command = optional("command", "The name of the slash command"),
        .text = optional("text", "The text that the user typed after the slash command"),
        .response_url = optional("response_url", "The URL to which a delayed reply is posted")};
    std::string ssl_check = optional("ssl_check", "Present if only the certificate is checked");
    std::string trigger = optional("trigger_id", "The chat service's unique ID for this command");
};

Outcome<api::Sent<ChatMessage>> post_chat_command(Request& request, const SlashCommand& in) {
    // Slack checks the server's certificate with an unsigned request and expects an empty response.
    if (!in.ssl_check.empty()) {
        request.send.respond({.content_type = "text/plain"});
        return api::Sent<ChatMessage>{};
    }
    if (!has_valid_signature(request)) {
        api::report_rejection(request.context, request.database,
                              users::RejectionReason::invalid_chat_signature);
        return fail(INVALID_CHAT_SIGNATURE, msg::chat_signature_invalid());
    }
    if (in.chat.account.empty()) {
        return fail(INVALID_REQUEST, msg::field_missing({.name = "user_id"}));
    }
    ChatRequest chat = in.chat;
    chat.idempotency_key =
        "chat " + (in.trigger.empty() ? request.header("x-slack-signature") : in.trigger);
    start_chat_command(request.context, std::move(chat), request.send);
    return api::Sent<ChatMessage>{};
}

}  // namespace

static void describe(Output& out, const ChatLink& link) {
    out.type("ChatLink").field("account", link.chat_account).field("name", link.label);
    out.field("atMs", link.created_ms);
}

api::Feature feature() {
    using api::Access;
    keep_chat_links_current();
    api::Feature out{.jobs = {{.name = "chat replies", .run = post_chat_replies}}};
    out.routes.get("/api/chat/code", Access::user, "chatCode", get_chat_code,
                   "Get the code that links your chat account, with the command 'link CODE'",
                   {.rejects_api_tokens = true});
    out.routes.get("/api/chat/links", Access::user, "chatLinks", get_chat_links,
                   "List the chat accounts that can give bonuses in your name");
    out.routes.post("/api/chat/unlink", Access::user, "unlinkChat", post_chat_unlink,
                    "Remove the link to one of your chat accounts");
    out.routes.post("/api/chat", Access::anonymous, "chatCommand", post_chat_command,
                    "Run a Slack-signed chat command, such as '@colleague 20 for the help'",
                    {.details = "The response to a certificate check is empty.",
                     .accepts_form = true,
                     .may_be_empty = true});
    return out;
}

}  // namespace otento::chat
