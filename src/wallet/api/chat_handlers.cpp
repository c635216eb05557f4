// Handlers for giving bonuses with a chat slash command. Requests must be signed in Slack's format:
// https://api.slack.com/authentication/verifying-requests-from-slack
#include <wallet/api/routes.hpp>

#include <common/base/hex.hpp>
#include <common/jwt/sign.hpp>
#include <wallet/api/access.hpp>
#include <wallet/money/amount.hpp>
#include <wallet/payments/chat_links.hpp>

#include <fmt/format.h>

#include <algorithm>
#include <charconv>

namespace otento::api {
namespace {

using payments::Error;
using payments::User;

/// The maximum difference between a chat command's timestamp and the current time. It limits replay
/// attacks.
constexpr uint64_t TIMESTAMP_TOLERANCE_S = 300;
/// How long a command waits for its bonus to finish. Chat services time out after three seconds.
constexpr uint64_t CHAT_WAIT_MS = 2'500;

/// Returns a chat reply that the whole channel sees if `to_channel` is true, or else only the
/// sender.
net::HttpResponse reply(std::string_view text, bool to_channel) {
    jsonrpc::Writer out;
    out.begin_object();
    out.key("response_type").string(to_channel ? "in_channel" : "ephemeral");
    out.key("text").string(text);
    return json(out.end_object().take());
}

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

HandlerResult link_from_chat(Request& request, const std::string& code) {
    TRY(const auto user,
        payments::link_chat_account(request.database, request.context.settings.shared_secret,
                                    {.chat_account = request.value("user_id"), .code = code}));
    if (!user) {
        return reply(
            "That link code is wrong or has expired. Get a new one on the wallet's Profile page.",
            false);
    }
    return reply(fmt::format("Welcome, {}. You can now give bonuses from this chat.", user->name),
                 false);
}

/// Removes the first word from `text` and returns it.
std::string next_word(std::string& text) {
    const size_t begin = std::min(text.find_first_not_of(' '), text.size());
    const size_t end = std::min(text.find(' ', begin), text.size());
    std::string out = text.substr(begin, end - begin);
    text.erase(0, std::min(text.find_first_not_of(' ', end), text.size()));
    return out;
}

/// Returns the user that a word names: either a chat mention such as "<@U123|hanako>", or part of a
/// name that matches exactly one active user.
payments::Outcome<std::optional<User>> receiver_of(sql::Database& database, std::string word) {
    if (word.starts_with("<@")) {
        return payments::find_chat_user(database, word.substr(2, word.find_first_of("|>") - 2));
    }
    if (word.starts_with('@')) {
        word.erase(0, 1);
    }
    TRY(const auto users, payments::search_users(database, word, false, 2));
    return word.empty() || users.size() != 1 ? std::nullopt : std::optional(users[0]);
}

HandlerResult give_from_chat(Request& request, const User& giver, std::string text) {
    TRY(const auto receiver, receiver_of(request.database, next_word(text)));
    const std::string typed = next_word(text);
    const auto amount = money::parse_amount(typed, request.context.coin.decimals);
    if (!receiver || !amount || text.empty()) {
        return reply(!receiver ? "Recipient not found. Mention a colleague who has linked their "
                                 "wallet, or type a name that matches only one colleague."
                     : !amount
                         ? amount.error()
                         : "Add the reason for the bonus after the amount. All users can read it.",
                     false);
    }
    const std::string trigger = request.value("trigger_id");
    const auto payment = payments::create_payment(
        request.database, request.context.signer(), request.context.coin, giver,
        {.kind = payments::Kind::bonus,
         .users = {receiver->id},
         .amount = *amount,
         .note = text,
         .idempotency_key =
             "chat " + (trigger.empty() ? request.header("x-slack-signature") : trigger)},
        uint256{});
    if (!payment) {
        return reply(payment.error().text, false);
    }
    std::string announcement =
        fmt::format("{} gives {} {} {}: {}", giver.name, receiver->name,
                    money::format_amount(*amount, request.context.coin.decimals),
                    request.context.coin.symbol, text);
    request.context.defer(
        CHAT_WAIT_MS, [id = payment->id, announcement = std::move(announcement),
                       respond = request.respond](sql::Database& database, bool timed_out) {
            const auto current = payments::find_payment(database, id);
            const bool failed =
                current && *current && (*current)->state == payments::Payment::State::failed;
            const bool done =
                current && *current && (*current)->state == payments::Payment::State::done;
            if (!failed && !done && !timed_out) {
                return false;
            }
            respond(reply(failed ? (*current)->failure : announcement, !failed));
            return true;
        });
    return std::optional<net::HttpResponse>{};
}

HandlerResult post_chat_command(Request& request) {
    if (!has_valid_signature(request)) {
        report_rejection(request.context, request.database,
                         payments::RejectionReason::invalid_chat_signature);
        return Err(
            Error(payments::INVALID_CHAT_SIGNATURE,
                  "the chat command's signature is invalid or has expired; check --chat-secret"));
    }
    std::string text = request.value("text");
    if (text.starts_with("link ")) {
        return link_from_chat(request, text.substr(5));
    }
    TRY(const auto giver, payments::find_chat_user(request.database, request.value("user_id")));
    if (!giver || !giver->active) {
        return reply(
            "Your chat account is not linked. Send 'link' followed by the code on the wallet's "
            "Profile page.",
            false);
    }
    return give_from_chat(request, *giver, std::move(text));
}

}  // namespace

void add_chat_routes(std::vector<Route>& out) {
    out.push_back({.method = "GET",
                   .path = "/api/chat/code",
                   .access = Access::user,
                   .description = "Get the code that links your chat account to the wallet",
                   .response_description =
                       "A code that links your chat account, valid for at least ten minutes. "
                       "Send it in the chat as 'link CODE' after the slash command.",
                   .handler = get_chat_code});
    out.push_back(
        {.method = "POST",
         .path = "/api/chat",
         .access = Access::anonymous,
         .description = "Run a Slack-signed chat command, such as '@colleague 20 for the help'",
         .fields = {{"user_id", "The sender's ID at the chat service"},
                    {"text", "The text that the user typed after the slash command in the chat",
                     false},
                    {"trigger_id", "The chat service's unique ID for this command", false}},
         .response_description = "The reply to show in the chat.",
         .handler = post_chat_command,
         .accepts_form = true});
}

}  // namespace otento::api
