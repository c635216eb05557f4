#include <wallet/api/chat_commands.hpp>

#include <common/base/clock.hpp>
#include <common/base/hex.hpp>
#include <common/net/http_client.hpp>
#include <wallet/api/balances.hpp>
#include <wallet/api/chat_wording.hpp>
#include <wallet/api/routes.hpp>
#include <wallet/api/slack_text.hpp>
#include <wallet/money/amount.hpp>
#include <wallet/payments/chat_links.hpp>
#include <wallet/payments/chat_replies.hpp>
#include <wallet/payments/history.hpp>
#include <wallet/payments/user_emails.hpp>
#include <wallet/payments/user_text.hpp>

#include <fmt/format.h>

namespace otento::api {
namespace {

using payments::User;

/// The time after which a command gets a provisional response. Slack gives up after three seconds.
constexpr uint64_t CHAT_RESPONSE_NS = 2 * NS_PER_SECOND;
static_assert(CHAT_RESPONSE_NS < 3 * NS_PER_SECOND);
/// The time before that response in which a pending bonus is recorded for a later reply.
constexpr uint64_t CHAT_STORE_NS = NS_PER_SECOND / 5;
constexpr std::chrono::milliseconds CHAT_POLL_PAUSE{10};
constexpr uint32_t CHAT_POST_TIMEOUT_MS = 5'000;
constexpr int64_t NAMESAKES_MAX = 100;

/// Formats a reply in a language.
template <typename... Arguments>
std::string chat_text(const Wording& wording, Language language,
                      const Arguments&... arguments) {
    return fmt::format(fmt::runtime(wording.in(language)), arguments...);
}

/// Returns an error's message, which is English, in a language.
std::string chat_error(const std::string& message, Language language) {
    return language == Language::ja ? translation::to_japanese(message) : message;
}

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
    /// The sender's language once they are known, and the company's before that.
    std::atomic<Language> language = Language{};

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
Outcome<std::optional<ChatMessage>> read_bonus_outcome(const Context& context,
                                                       sql::Database& database,
                                                       const payments::ChatReply& reply) {
    TRY(const auto payment, payments::find_payment(database, reply.payment_id));
    if (!payment || payment->state == payments::Payment::State::sending) {
        return std::optional<ChatMessage>{};
    }
    if (payment->state == payments::Payment::State::done) {
        TRY(const bool hidden,
            payments::is_message_hidden(database, to_hex0x(payment->transaction)));
        return std::optional(ChatMessage{.text = reply.announcement, .to_channel = !hidden});
    }
    TRY(const auto giver, payments::find_user(database, payment->user));
    TRY(const payments::Company company, payments::read_company(database, context.coin));
    const Language language = giver.value_or(User{}).language.value_or(company.language);
    return std::optional(ChatMessage{
        chat_text(CHAT_BONUS_FAILED, language, chat_error(payment->failure, language))});
}

/// Returns the user who has linked a chat account, or else the one who has its verified address.
Outcome<std::optional<User>> identify_chat_user(const Context& context, sql::Database& database,
                                                const std::string& account) {
    TRY(auto linked, payments::find_chat_user(database, account));
    if (linked || !context.settings.notifier) {
        return linked;
    }
    return context.settings.notifier->match_chat_user(database, account);
}

/// Returns the user whom a command names by a mention, a trusted email address or a complete name.
Outcome<User> find_chat_recipient(const Context& context, sql::Database& database,
                                  const ChatCommand& command) {
    if (!command.mention.empty()) {
        TRY(auto user, identify_chat_user(context, database, command.mention));
        if (!user) {
            return fail(USER_NOT_FOUND, msg::chat_recipient_not_linked());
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
        return fail(USER_NOT_FOUND, msg::chat_recipient_unclear());
    }
    return std::move(users[0]);
}

/// Creates the payment for a bonus, and returns what to post when it is confirmed.
Outcome<payments::ChatReply> create_chat_bonus(Context& context, sql::Database& database,
                                               const User& giver, const ChatExchange& exchange,
                                               const ChatCommand& command) {
    const ChatRequest& request = exchange.request;
    if (command.amount.starts_with('@')) {
        return fail(INVALID_REQUEST, msg::chat_several_recipients());
    }
    TRY(const User receiver, find_chat_recipient(context, database, command));
    TRY(const uint256 amount, payments::parse_coin_amount(context.coin, command.amount));
    if (command.message.empty()) {
        return fail(INVALID_REQUEST, msg::chat_needs_reason());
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
        .announcement = chat_text(
            CHAT_BONUS_GIVEN, exchange.language, payments::colleague_name(giver),
            payments::colleague_name(receiver), money::format_amount(amount, context.coin.decimals),
            context.coin.symbol, command.message)};
}

/// Responds with the outcome of a bonus if it is known in time, and otherwise leaves it to
/// post_chat_replies(). A database error must not be reported as a failure of the stored bonus.
void report_chat_bonus(const Context& context, sql::Database& database, ChatExchange& exchange,
                       const payments::ChatReply& reply) {
    do {
        const auto outcome = read_bonus_outcome(context, database, reply);
        if (outcome && *outcome && exchange.try_respond(**outcome)) {
            return;
        }
    } while (exchange.wait(CHAT_STORE_NS));
    if (!reply.url.empty()) {
        static_cast<void>(payments::store_chat_reply(database, reply).has_value());
    }
}

Outcome<ChatMessage> link_from_chat(const Context& context, sql::Database& database,
                                    const ChatExchange& exchange, const std::string& code) {
    const ChatRequest& request = exchange.request;
    TRY(const auto user,
        payments::link_chat_account(
            database, context.settings.shared_secret,
            {.chat_account = request.account, .code = code, .label = request.account_name}));
    return ChatMessage{
        user ? chat_text(CHAT_LINKED, user->language.value_or(exchange.language), user->name)
             : chat_text(CHAT_WRONG_CODE, exchange.language)};
}

ChatMessage chat_help(const std::string& command, const payments::Company& company,
                      Language language) {
    std::string tags;
    for (const payments::CompanyValue& value : company.values) {
        std::string name = company.value_name(value.id, language);
        std::erase(name, ' ');
        tags += " #" + (language == Language::ja ? name : value.id);
    }
    return {chat_text(CHAT_HELP, language, command) +
            (tags.empty() ? "" : chat_text(CHAT_VALUES, language, tags))};
}

Outcome<ChatMessage> chat_balance(Context& context, sql::Database& database, const User& user,
                                  Language language) {
    TRY(const Balances balances, read_balances(context, database, user.address));
    const auto coins = [&](const uint256& amount) {
        return money::format_amount(amount, context.coin.decimals) + " " + context.coin.symbol;
    };
    return ChatMessage{chat_text(CHAT_BALANCE, language, coins(balances.balance)) +
                       (balances.from_ledger
                            ? chat_text(CHAT_ALLOWANCE, language, coins(balances.allowance))
                            : "")};
}

/// Runs a command and returns the message for its sender. The message has no text if the command
/// has created a bonus, which is reported separately.
Outcome<ChatMessage> run_chat_command(Context& context, ChatExchange& exchange) {
    using Kind = ChatCommand::Kind;
    const ChatRequest& request = exchange.request;
    TRY(const auto lease, context.database_pool.acquire());
    TRY(const payments::Company company, payments::read_company(*lease, context.coin));
    exchange.language = company.language;
    const ChatCommand command = parse_chat_command(request.text, company.values);
    if (command.kind == Kind::japanese_help) {
        return chat_help(request.command, company, Language::ja);
    }
    if (command.kind == Kind::link) {
        return link_from_chat(context, *lease, exchange, command.code);
    }
    const auto identified = identify_chat_user(context, *lease, request.account);
    if (identified && *identified) {
        exchange.language = (*identified)->language.value_or(company.language);
    }
    if (command.kind == Kind::help) {
        return chat_help(request.command, company, exchange.language);
    }
    if (!identified) {
        return Err(identified.error());
    }
    if (!*identified || !(*identified)->active) {
        return ChatMessage{chat_text(CHAT_NOT_LINKED, exchange.language, request.command)};
    }
    const User& user = **identified;
    if (command.kind == Kind::balance) {
        return chat_balance(context, *lease, user, exchange.language);
    }
    if (command.kind == Kind::unlink) {
        TRY_VOID(payments::unlink_chat_account(*lease, user, request.account));
        const auto matched = identify_chat_user(context, *lease, request.account);
        return ChatMessage{
            chat_text(matched && *matched ? CHAT_STILL_MATCHED : CHAT_UNLINKED, exchange.language)};
    }
    TRY(const auto reply, create_chat_bonus(context, *lease, user, exchange, command));
    report_chat_bonus(context, *lease, exchange, reply);
    return ChatMessage{};
}

void finish_chat_command(Context& context, ChatExchange& exchange) {
    const auto result = run_chat_command(context, exchange);
    const ChatMessage message =
        result ? *result
               : ChatMessage{chat_text(CHAT_COMMAND_FAILED, exchange.language,
                                       chat_error(result.error().text, exchange.language),
                                       exchange.request.command)};
    if (!message.text.empty() && !exchange.try_respond(message)) {
        post_chat_message(context, exchange.request.response_url, message);
    }
}

void respond_at_deadline(ChatExchange& exchange) {
    while (exchange.wait()) {
    }
    const Language language = exchange.language;
    exchange.try_respond({chat_text(CHAT_STILL_WORKING, language) +
                          chat_text(exchange.request.response_url.empty() ? CHAT_RESULT_IN_HISTORY
                                                                          : CHAT_RESULT_HERE,
                                    language)});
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
        exchange->try_respond({std::string(CHAT_BUSY)});
    }
}

Outcome<bool> post_chat_replies(Context& context, sql::Database& database) {
    TRY(const auto replies, payments::claim_chat_replies(database));
    for (const payments::ChatReply& reply : replies) {
        TRY(const auto outcome, read_bonus_outcome(context, database, reply));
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
