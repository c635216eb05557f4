#include <wallet/api/chat_commands.hpp>

#include <common/base/clock.hpp>
#include <common/net/http_client.hpp>
#include <wallet/api/routes.hpp>
#include <wallet/api/slack_text.hpp>
#include <wallet/money/amount.hpp>
#include <wallet/payments/chat_links.hpp>
#include <wallet/payments/chat_replies.hpp>
#include <wallet/payments/user_emails.hpp>
#include <wallet/payments/user_text.hpp>

#include <fmt/format.h>

namespace otento::api {
namespace {

using payments::Error;
using payments::Outcome;
using payments::User;

/// The time after which a command gets a provisional response. Slack gives up after three seconds.
constexpr uint64_t CHAT_RESPONSE_NS = 2 * NS_PER_SECOND;
/// The time before that response in which a pending bonus is recorded for a later reply.
constexpr uint64_t CHAT_STORE_NS = NS_PER_SECOND / 5;
constexpr std::chrono::milliseconds CHAT_POLL_PAUSE{10};
constexpr uint32_t CHAT_POST_TIMEOUT_MS = 5'000;
constexpr int64_t NAMESAKES_MAX = 100;

constexpr std::string_view CHAT_HELP =
    "{0} @colleague AMOUNT [#category] REASON gives a bonus. All users can read the reason.\n"
    "The categories are #teamwork, #help, #idea and #customers.\n"
    "{0} link CODE links this chat account to your wallet. The code is on your Profile page.\n"
    "{0} unlink removes that link.\n"
    "{0} ヘルプ shows this help in Japanese.";
constexpr std::string_view CHAT_HELP_JAPANESE =
    "{0} @相手 金額 [#種類] メッセージ でコインを贈ります。メッセージは全員に公開されます。\n"
    "種類は #teamwork、#help、#idea、#customers から選べます。\n"
    "{0} link コード でウォレットと連携します。コードはプロフィール画面に表示されます。\n"
    "{0} unlink で連携を解除します。";

struct ChatMessage {
    std::string text{};
    bool to_channel = false;  ///< If false, only the sender of the command sees the message.
};

std::string encode_chat_message(const ChatMessage& message) {
    jsonrpc::Writer out;
    out.begin_object();
    out.key("response_type").string(message.to_channel ? "in_channel" : "ephemeral");
    out.key("text").string(escape_slack_text(message.text));
    out.key("mrkdwn").boolean(false);
    return out.end_object().take();
}

/// Posts a message to a response URL. Returns false if another attempt may succeed.
bool post_chat_message(const Context& context, const std::string& url, const ChatMessage& message) {
    if (!is_allowed_response_url(url, context.settings.access.chat_url)) {
        return true;
    }
    const std::string body = encode_chat_message(message);
    const auto response =
        net::HttpClient().send({.url = url,
                                .headers = {"Content-Type: application/json"},
                                .body_mode = net::HttpClientRequest::BodyMode::post,
                                .body = body,
                                .timeout_ms = CHAT_POST_TIMEOUT_MS,
                                .response_bytes_max = size_t{64} << 10});
    return response && response->status < 500 && response->status != 429;
}

/// One command in progress. The command's thread and the deadline's thread share it.
struct ChatExchange {
    ChatRequest request{};
    net::HttpRespond respond{};
    uint64_t deadline_ns = 0;  ///< On the monotonic clock.
    std::atomic<bool> responded = false;

    /// Sends the HTTP response. Returns false if one has been sent already.
    bool try_respond(const ChatMessage& message) {
        if (responded.exchange(true)) {
            return false;
        }
        respond(json(encode_chat_message(message)));
        return true;
    }
    /// Pauses briefly. Returns false instead if less than `margin_ns` remains until the deadline.
    [[nodiscard]] bool wait(uint64_t margin_ns = 0) const {
        if (responded || SystemClock().monotonic_ns() + margin_ns >= deadline_ns) {
            return false;
        }
        std::this_thread::sleep_for(CHAT_POLL_PAUSE);
        return true;
    }
};

/// Returns the outcome of a bonus, or nothing while it is pending.
Outcome<std::optional<ChatMessage>> read_bonus_outcome(sql::Database& database,
                                                       const payments::ChatReply& reply) {
    TRY(const auto payment, payments::find_payment(database, reply.payment_id));
    if (!payment || payment->state == payments::Payment::State::sending) {
        return std::optional<ChatMessage>{};
    }
    return std::optional(payment->state == payments::Payment::State::done
                             ? ChatMessage{.text = reply.announcement, .to_channel = true}
                             : ChatMessage{.text = "The bonus was not given: " + payment->failure});
}

/// Returns the user whom a command names by a mention, a trusted email address or a complete name.
Outcome<User> find_chat_recipient(sql::Database& database, const ChatCommand& command) {
    if (!command.mention.empty()) {
        TRY(auto user, payments::find_chat_user(database, command.mention));
        if (!user) {
            return Err(Error(payments::USER_NOT_FOUND,
                             "that colleague has not linked their chat account; type their email "
                             "address or their full name instead"));
        }
        return *std::move(user);
    }
    if (command.recipient.contains('@')) {
        TRY(auto payee, payments::find_payee(database, command.recipient));
        return std::move(payee.user);
    }
    const std::string name = payments::search_form(command.recipient);
    TRY(auto users, payments::search_users(database, name, false, NAMESAKES_MAX));
    std::erase_if(users,
                  [&](const User& user) { return payments::search_form(user.name) != name; });
    // A user with an unverified address may have chosen their name too.
    if (name.empty() || users.size() != 1 || (!users[0].email_trusted && !users[0].email.empty())) {
        return Err(Error(payments::USER_NOT_FOUND,
                         "the recipient is not clear; mention them, or type an email address or a "
                         "full name that matches only one colleague"));
    }
    return std::move(users[0]);
}

/// Creates the payment for a bonus, and returns what to post when it is confirmed.
Outcome<payments::ChatReply> create_chat_bonus(Context& context, sql::Database& database,
                                               const User& giver, const ChatRequest& request) {
    const ChatCommand command = parse_chat_command(request.text);
    TRY(const User receiver, find_chat_recipient(database, command));
    TRY(const uint256 amount, payments::parse_coin_amount(context.coin, command.amount));
    if (command.message.empty()) {
        return Err(Error(payments::INVALID_REQUEST,
                         "add the reason for the bonus after the amount; all users can read it"));
    }
    TRY(const auto payment,
        payments::create_payment(database, context.signer(), context.coin, giver,
                                 {.kind = payments::Kind::bonus,
                                  .users = {receiver.id},
                                  .amount = amount,
                                  .category = command.category,
                                  .note = command.message,
                                  .idempotency_key = request.idempotency_key},
                                 uint256{}));
    context.wake_worker();
    return payments::ChatReply{
        .payment_id = payment.id,
        .url = request.response_url,
        .announcement = fmt::format("{} gives {} {} {}: {}", giver.name, receiver.name,
                                    money::format_amount(amount, context.coin.decimals),
                                    context.coin.symbol, command.message)};
}

/// Responds with the outcome of a bonus if it is known in time, and otherwise leaves it to
/// post_chat_replies(). A database error must not be reported as a failure of the stored bonus.
void report_chat_bonus(sql::Database& database, ChatExchange& exchange,
                       const payments::ChatReply& reply) {
    do {
        const auto outcome = read_bonus_outcome(database, reply);
        if (outcome && *outcome && exchange.try_respond(**outcome)) {
            return;
        }
    } while (exchange.wait(CHAT_STORE_NS));
    if (!reply.url.empty()) {
        static_cast<void>(payments::store_chat_reply(database, reply).has_value());
    }
}

Outcome<ChatMessage> link_from_chat(const Context& context, sql::Database& database,
                                    const ChatRequest& request, const std::string& code) {
    TRY(const auto user,
        payments::link_chat_account(
            database, context.settings.shared_secret,
            {.chat_account = request.account, .code = code, .label = request.account_name}));
    return ChatMessage{
        user ? fmt::format("Welcome, {}. You can now give bonuses from this chat.", user->name)
             : "That link code is wrong, was used or has expired. Get a new one on the wallet's "
               "Profile page."};
}

/// Runs a command and returns the message for its sender. The message has no text if the command
/// has created a bonus, which is reported separately.
Outcome<ChatMessage> run_chat_command(Context& context, ChatExchange& exchange) {
    using Kind = ChatCommand::Kind;
    const ChatRequest& request = exchange.request;
    const ChatCommand command = parse_chat_command(request.text);
    if (command.kind == Kind::help) {
        return ChatMessage{fmt::format(CHAT_HELP, request.command)};
    }
    if (command.kind == Kind::japanese_help) {
        return ChatMessage{fmt::format(CHAT_HELP_JAPANESE, request.command)};
    }
    TRY(const auto lease, context.database_pool.acquire());
    if (command.kind == Kind::link) {
        return link_from_chat(context, *lease, request, command.code);
    }
    TRY(const auto giver, payments::find_chat_user(*lease, request.account));
    if (!giver || !giver->active) {
        return ChatMessage{
            fmt::format("Your chat account is not linked. Send '{} link' followed by the code on "
                        "the wallet's Profile page.",
                        request.command)};
    }
    if (command.kind == Kind::unlink) {
        TRY_VOID(payments::unlink_chat_account(*lease, *giver, request.account));
        return ChatMessage{"This chat account is no longer linked to your wallet."};
    }
    TRY(const auto reply, create_chat_bonus(context, *lease, *giver, request));
    report_chat_bonus(*lease, exchange, reply);
    return ChatMessage{};
}

void finish_chat_command(Context& context, ChatExchange& exchange) {
    const auto result = run_chat_command(context, exchange);
    const ChatMessage message =
        result ? *result
               : ChatMessage{fmt::format("The command failed: {}. '{} help' explains the commands.",
                                         result.error().text, exchange.request.command)};
    if (!message.text.empty() && !exchange.try_respond(message)) {
        post_chat_message(context, exchange.request.response_url, message);
    }
}

void respond_at_deadline(ChatExchange& exchange) {
    while (exchange.wait()) {
    }
    exchange.try_respond(
        {fmt::format("The wallet is still working on your command, so do not send it again. {}",
                     exchange.request.response_url.empty()
                         ? "Your history in the wallet will show the result."
                         : "The result will appear here and in your history in the wallet.")});
}

}  // namespace

void start_chat_command(Context& context, ChatRequest request, net::HttpRespond respond) {
    if (!is_allowed_response_url(request.response_url, context.settings.access.chat_url)) {
        request.response_url.clear();
    }
    if (request.command.empty()) {
        request.command = "/COMMAND";
    }
    const auto exchange = std::make_shared<ChatExchange>();
    exchange->request = std::move(request);
    exchange->respond = std::move(respond);
    exchange->deadline_ns = SystemClock().monotonic_ns() + CHAT_RESPONSE_NS;
    // All commands have the same time, so one thread can wait for their deadlines in order.
    const bool started =
        context.access.chat_deadlines.try_post([exchange] { respond_at_deadline(*exchange); }) &&
        context.access.chat_commands.try_post(
            [&context, exchange] { finish_chat_command(context, *exchange); });
    if (!started) {
        exchange->try_respond({"The wallet is busy and has not run your command. Send it again."});
    }
}

Outcome<bool> post_chat_replies(Context& context, sql::Database& database) {
    TRY(const auto replies, payments::claim_chat_replies(database));
    for (const payments::ChatReply& reply : replies) {
        TRY(const auto outcome, read_bonus_outcome(database, reply));
        // A reply that is not posted and deleted is claimed again later.
        static_cast<void>(
            outcome && context.access.chat_replies.try_post([&context, reply, outcome] {
                if (!post_chat_message(context, reply.url, *outcome)) {
                    return;
                }
                if (const auto lease = context.database_pool.acquire()) {
                    static_cast<void>(
                        payments::delete_chat_reply(**lease, reply.payment_id).has_value());
                }
            }));
    }
    return !replies.empty();
}

}  // namespace otento::api
