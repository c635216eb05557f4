// Handlers for giving bonuses with a chat slash command. Requests must be signed in Slack's format:
// https://api.slack.com/authentication/verifying-requests-from-slack
#include <wallet/api/routes.hpp>

#include <common/base/hex.hpp>
#include <common/jwt/sign.hpp>
#include <wallet/api/access.hpp>
#include <wallet/api/chat_commands.hpp>
#include <wallet/payments/chat_links.hpp>

#include <charconv>

namespace otento::api {
namespace {


/// The maximum difference between a chat command's timestamp and the current time. It limits replay
/// attacks.
constexpr uint64_t TIMESTAMP_TOLERANCE_S = 300;

/// Returns true if the request has a recent timestamp and the chat service's signature.
bool has_valid_signature(const Request& request) {
    const std::string& secret = request.context.settings.chat_secret;
    const std::string time = request.header("x-slack-request-timestamp");
    uint64_t at_s = 0;
    std::from_chars(time.data(), time.data() + time.size(), at_s);
    const uint64_t now_s = payments::now_ms() / 1000;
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

HandlerResult get_chat_code(Request& request) {
    const std::string code =
        payments::chat_link_code(request.context.settings.shared_secret, request.caller());
    jsonrpc::Writer out;
    return json(out.begin_object().key("code").string(code).end_object().take());
}

HandlerResult get_chat_links(Request& request) {
    TRY(const auto links, payments::list_chat_links(request.database, request.caller()));
    jsonrpc::Writer out;
    out.begin_array();
    for (const payments::ChatLink& link : links) {
        out.begin_object();
        out.key("account").string(link.chat_account);
        out.key("name").string(link.label);
        out.key("atMs").number(link.created_ms);
        out.end_object();
    }
    return json(out.end_array().take());
}

HandlerResult post_chat_unlink(Request& request) {
    TRY_VOID(payments::unlink_chat_account(request.database, request.caller(),
                                           request.value("account")));
    return json("{}");
}

HandlerResult post_chat_command(Request& request) {
    // Slack checks the server's certificate with an unsigned request and expects an empty response.
    if (!request.value("ssl_check").empty()) {
        return net::HttpResponse{.content_type = "text/plain"};
    }
    if (!has_valid_signature(request)) {
        report_rejection(request.context, request.database,
                         payments::RejectionReason::invalid_chat_signature);
        return fail(INVALID_CHAT_SIGNATURE, msg::chat_signature_invalid());
    }
    if (request.value("user_id").empty()) {
        return fail(INVALID_REQUEST, msg::chat_user_missing());
    }
    const std::string trigger = request.value("trigger_id");
    start_chat_command(
        request.context,
        {.account = request.value("user_id"),
         .account_name = request.value("user_name"),
         .command = request.value("command"),
         .text = request.value("text"),
         .idempotency_key =
             "chat " + (trigger.empty() ? request.header("x-slack-signature") : trigger),
         .response_url = request.value("response_url")},
        request.respond);
    return std::optional<net::HttpResponse>{};
}

}  // namespace

void add_chat_routes(std::vector<Route>& out) {
    out.push_back(
        {.method = "GET",
         .path = "/api/chat/code",
         .access = Access::user,
         .description = "Get the code that links your chat account to the wallet",
         .response_description =
             "A code that links your chat account, valid once and for at least ten minutes. "
             "Send it in the chat as 'link CODE' after the slash command.",
         .handler = get_chat_code,
         .accepts_api_tokens = false});
    out.push_back(
        {.method = "GET",
         .path = "/api/chat/links",
         .access = Access::user,
         .description = "List the chat accounts that can give bonuses in your name",
         .response_description = "The ID and name of each chat account, and when it was linked.",
         .handler = get_chat_links});
    out.push_back({.method = "POST",
                   .path = "/api/chat/unlink",
                   .access = Access::user,
                   .description = "Remove the link to one of your chat accounts",
                   .fields = {{"account", "The chat account's ID"}},
                   .response_description = "An empty object.",
                   .handler = post_chat_unlink});
    out.push_back(
        {.method = "POST",
         .path = "/api/chat",
         .access = Access::anonymous,
         .description = "Run a Slack-signed chat command, such as '@colleague 20 for the help'",
         .fields = {{"user_id", "The sender's ID at the chat service; required for a command",
                     false},
                    {"user_name", "The sender's name at the chat service", false},
                    {"command", "The name of the slash command", false},
                    {"response_url", "The URL to which a delayed reply is posted", false},
                    {"ssl_check", "Present if the chat service only checks the certificate", false},
                    {"text", "The text that the user typed after the slash command in the chat",
                     false},
                    {"trigger_id", "The chat service's unique ID for this command", false}},
         .response_description = "The reply to show in the chat.",
         .handler = post_chat_command,
         .accepts_form = true});
}

}  // namespace otento::api
