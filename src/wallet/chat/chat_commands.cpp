#include <wallet/chat/chat_commands.hpp>

#include <common/base/clock.hpp>
#include <common/base/hex.hpp>
#include <common/net/http_client.hpp>
#include <wallet/api/balances.hpp>
#include <wallet/api/responses.hpp>
#include <wallet/chat/chat_links.hpp>
#include <wallet/chat/chat_replies.hpp>
#include <wallet/chat/slack_text.hpp>
#include <wallet/social/hidden_posts.hpp>
#include <wallet/users/user_emails.hpp>
#include <wallet/users/user_text.hpp>

namespace otento::chat {
namespace {

using api::Context;
using users::User;

/// The time after which a command gets a provisional response. Slack gives up after three seconds.
constexpr uint64_t CHAT_RESPONSE_NS = 2 * NS_PER_SECOND;
static_assert(CHAT_RESPONSE_NS < 3 * NS_PER_SECOND);
/// The time before that response in which a pending bonus is recorded for a later reply.
constexpr uint64_t CHAT_STORE_NS = NS_PER_SECOND / 5;
constexpr std::chrono::milliseconds CHAT_POLL_PAUSE{10};
constexpr uint32_t CHAT_POST_TIMEOUT_MS = 5'000;
constexpr int64_t NAMESAKES_MAX = 100;

/// Posts a message to a response URL. Returns false if another attempt may succeed.
bool post_chat_message(const Context& context, const std::string& url, const ChatMessage& message) {
    if (!is_allowed_response_url(url, context.settings.access.chat_url)) {
        return true;
    }
    const std::string body = api::Output(api::Viewer{}).respond(message).body;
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
    api::Responder respond{};
    uint64_t deadline_ns = 0;  ///< On the monotonic clock.
    std::atomic<bool> responded = false;
    /// The sender's language once they are known, and the company's before that.
    Guarded<Language> chosen_language{};

    [[nodiscard]] Language language() const {
        return chosen_language.with([](Language chosen) { return chosen; });
    }
    void set_language(Language language) {
        chosen_language.with([&](Language& chosen) { chosen = language; });
    }
    [[nodiscard]] ChatMessage reply(const Message& text) const { return {text.in(language())}; }

    /// Sends the HTTP response. Returns false if one has been sent already.
    bool try_respond(const ChatMessage& message) {
        if (responded.exchange(true)) {
            return false;
        }
        respond(message);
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
                                                       const ChatReply& reply) {
    TRY(const auto payment, payments::find_payment(database, reply.payment_id));
    if (!payment || payment->state == payments::Payment::State::sending) {
        return std::optional<ChatMessage>{};
    }
    if (payment->state == payments::Payment::State::done) {
        TRY(const bool hidden, social::is_message_hidden(database, to_hex0x(payment->transaction)));
        return std::optional(ChatMessage{.text = reply.announcement, .to_channel = !hidden});
    }
    TRY(const auto giver, users::find_user(database, payment->user));
    TRY(const users::Company company, users::read_company(database));
    const Language language = giver.value_or(User{}).language.value_or(company.language);
    return std::optional(
        ChatMessage{msg::chat_bonus_failed({.cause = payment->failure}).in(language)});
}

/// Returns the user who has linked a chat account, or else the one who has its verified address.
Outcome<std::optional<User>> identify_chat_user(const Context& context, sql::Database& database,
                                                const std::string& account) {
    TRY(auto linked, find_chat_user(database, account));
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
        TRY(auto payee, users::find_payee(database, command.recipient));
        return std::move(payee.user);
    }
    const std::string name = users::search_form(command.recipient);
    TRY(auto users, users::search_users(database, name, false, NAMESAKES_MAX));
    std::erase_if(users, [&](const User& user) { return users::search_form(user.name) != name; });
    // A user with an unverified address may have chosen their name too.
    if (name.empty() || users.size() != 1 || (!users[0].email_trusted && !users[0].email.empty())) {
        return fail(USER_NOT_FOUND, msg::chat_recipient_unclear());
    }
    return std::move(users[0]);
}

/// Creates the payment for a bonus, and returns what to post when it is confirmed.
Outcome<ChatReply> create_chat_bonus(Context& context, sql::Database& database, const User& giver,
                                     const ChatExchange& exchange, const ChatCommand& command) {
    const ChatRequest& request = exchange.request;
    if (command.amount.starts_with('@')) {
        return fail(INVALID_REQUEST, msg::chat_several_recipients());
    }
    TRY(const User receiver, find_chat_recipient(context, database, command));
    TRY(const uint256 amount, payments::parse_coin_amount(context.coin, command.amount));
    if (command.message.empty()) {
        return fail(INVALID_REQUEST, msg::chat_needs_reason());
    }
    // The intake reports the stored bonus at once, so that a slow ledger can get a later reply.
    const auto stored = std::make_shared<Inbox<Outcome<payments::Accepted>>>(1);
    TRY_VOID(context.intake.give_bonus(
        {.giver = giver,
         .recipients = {receiver.id},
         .amount = amount,
         .category = command.category,
         .message = command.message,
         .idempotency_key = request.idempotency_key},
        [stored](const Outcome<payments::Accepted>& given) { stored->push_always(given); }, 0));
    std::vector<Outcome<payments::Accepted>> given;
    while (given.empty() && !context.jobs_stopped()) {
        given = stored->wait_for(CHAT_POLL_PAUSE);
    }
    TRY(const payments::Accepted gift,
        given.empty() ? fail(WALLET_OVERLOADED, msg::overloaded()) : given[0]);
    const Message announcement =
        msg::chat_bonus_given({.amount = payments::with_symbol(context.coin, amount),
                               .giver = users::colleague_name(giver),
                               .reason = command.message,
                               .recipient = users::colleague_name(receiver)});
    return ChatReply{.payment_id = gift.payments[0].id,
                     .url = request.response_url,
                     .announcement = announcement.in(exchange.language())};
}

/// Responds with the outcome of a bonus if it is known in time, and otherwise leaves it to
/// post_chat_replies(). A database error must not be reported as a failure of the stored bonus.
void report_chat_bonus(sql::Database& database, ChatExchange& exchange, const ChatReply& reply) {
    do {
        const auto outcome = read_bonus_outcome(database, reply);
        if (outcome && *outcome && exchange.try_respond(**outcome)) {
            return;
        }
    } while (exchange.wait(CHAT_STORE_NS));
    if (!reply.url.empty()) {
        static_cast<void>(store_chat_reply(database, reply).has_value());
    }
}

Outcome<ChatMessage> link_from_chat(const Context& context, sql::Database& database,
                                    const ChatExchange& exchange, const std::string& code) {
    const ChatRequest& request = exchange.request;
    TRY(const auto user,
        link_chat_account(
            database, context.settings.shared_secret,
            {.chat_account = request.account, .code = code, .label = request.account_name}));
    return user ? ChatMessage{msg::chat_linked({.name = user->name})
                                  .in(user->language.value_or(exchange.language()))}
                : exchange.reply(msg::chat_wrong_code());
}

ChatMessage chat_help(const std::string& command, const users::Company& company,
                      Language language) {
    std::string tags;
    for (const users::CompanyValue& value : company.values) {
        std::string name = company.value_name(value.id, language);
        std::erase(name, ' ');
        tags += " #" + (language == Language{} ? value.id : name);
    }
    return {msg::chat_help({.command = command}).in(language) +
            (tags.empty() ? "" : msg::chat_values({.tags = tags}).in(language))};
}

Outcome<Message> chat_balance(Context& context, sql::Database& database, const User& user) {
    TRY(const api::Balances balances, api::read_balances(context, database, user.address));
    const std::string balance = payments::with_symbol(context.coin, balances.balance);
    return balances.from_ledger
               ? msg::chat_balance_and_allowance(
                     {.allowance = payments::with_symbol(context.coin, balances.allowance),
                      .balance = balance})
               : msg::chat_balance({.balance = balance});
}

/// Runs a command and returns the message for its sender. The message has no text if the command
/// has created a bonus, which is reported separately.
Outcome<ChatMessage> run_chat_command(Context& context, ChatExchange& exchange) {
    using Kind = ChatCommand::Kind;
    const ChatRequest& request = exchange.request;
    TRY(const auto lease, context.database_pool.acquire());
    TRY(const users::Company company, users::read_company(*lease));
    exchange.set_language(company.language);
    const ChatCommand command = parse_chat_command(request.text, company.values);
    if (command.language) {
        return chat_help(request.command, company, *command.language);
    }
    if (command.kind == Kind::link) {
        return link_from_chat(context, *lease, exchange, command.code);
    }
    const auto identified = identify_chat_user(context, *lease, request.account);
    if (identified && *identified) {
        exchange.set_language((*identified)->language.value_or(company.language));
    }
    if (command.kind == Kind::help) {
        return chat_help(request.command, company, exchange.language());
    }
    if (!identified) {
        return Err(identified.error());
    }
    if (!*identified || !(*identified)->active) {
        return exchange.reply(msg::chat_not_linked({.command = request.command}));
    }
    const User& user = **identified;
    if (command.kind == Kind::balance) {
        TRY(const Message balance, chat_balance(context, *lease, user));
        return exchange.reply(balance);
    }
    if (command.kind == Kind::unlink) {
        TRY_VOID(unlink_chat_account(*lease, user, request.account));
        const auto matched = identify_chat_user(context, *lease, request.account);
        return exchange.reply(matched && *matched ? msg::chat_still_matched()
                                                  : msg::chat_unlinked());
    }
    auto created = create_chat_bonus(context, *lease, user, exchange, command);
    if (!created && created.error().code == ALLOWANCE_EXCEEDED) {
        return exchange.reply(msg::chat_bonus_failed({.cause = created.error().text}));
    }
    TRY(const auto reply, std::move(created));
    report_chat_bonus(*lease, exchange, reply);
    return ChatMessage{};
}

void finish_chat_command(Context& context, ChatExchange& exchange) {
    const auto result = run_chat_command(context, exchange);
    const ChatMessage message =
        result ? *result
               : exchange.reply(msg::chat_command_failed(
                     {.cause = result.error().text, .command = exchange.request.command}));
    if (!message.text.empty() && !exchange.try_respond(message)) {
        post_chat_message(context, exchange.request.response_url, message);
    }
}

void respond_at_deadline(ChatExchange& exchange) {
    while (exchange.wait()) {
    }
    exchange.try_respond(exchange.reply(exchange.request.response_url.empty()
                                            ? msg::chat_result_in_history()
                                            : msg::chat_result_here()));
}

}  // namespace

void describe(api::Output& out, const ChatMessage& message) {
    out.type("ChatMessage").field("response_type", message.to_channel ? "in_channel" : "ephemeral");
    out.field("text", escape_slack_text(message.text)).field("mrkdwn", false);
}

void start_chat_command(Context& context, ChatRequest request, api::Responder respond) {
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
        exchange->try_respond({msg::chat_busy().in_all_languages("\n")});
    }
}

Outcome<bool> post_chat_replies(Context& context, sql::Database& database) {
    TRY(const auto replies, claim_chat_replies(database));
    for (const ChatReply& reply : replies) {
        TRY(const auto outcome, read_bonus_outcome(database, reply));
        // A reply that is not posted and deleted is claimed again later.
        static_cast<void>(
            outcome && context.access.chat_replies.try_post([&context, reply, outcome] {
                if (!post_chat_message(context, reply.url, *outcome)) {
                    return;
                }
                if (const auto lease = context.database_pool.acquire()) {
                    static_cast<void>(delete_chat_reply(**lease, reply.payment_id).has_value());
                }
            }));
    }
    return !replies.empty();
}

}  // namespace otento::chat
