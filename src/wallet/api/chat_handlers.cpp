// Bonuses out of a chat: a command whose text a chat service posts, signed as Slack and those who
// follow it do. https://api.slack.com/authentication/verifying-requests-from-slack
#include <wallet/api/routes.hpp>

#include <common/base/hex.hpp>
#include <common/jwt/sign.hpp>
#include <wallet/money/amount.hpp>

#include <fmt/format.h>

#include <algorithm>
#include <charconv>

namespace otento::api {
namespace {

using payments::Error;
using payments::User;

constexpr uint64_t FRESH_S = 300;
constexpr uint64_t CHAT_WITHIN_MS = 2'500;  // Services wait for three seconds.
constexpr uint64_t CODE_LASTS_MS = 600'000;
constexpr size_t ID_DIGITS = 8;
constexpr size_t PROOF_DIGITS = 8;

net::HttpResponse reply(std::string_view text, bool to_all) {
    jsonrpc::Writer out;
    out.begin_object();
    out.key("response_type").string(to_all ? "in_channel" : "ephemeral");
    out.key("text").string(text);
    return json(out.end_object().take());
}

bool is_genuine(const Request& request) {
    const std::string& secret = request.context.settings.chat_secret;
    const std::string time = request.header("x-slack-request-timestamp");
    uint64_t at_s = 0;
    std::from_chars(time.data(), time.data() + time.size(), at_s);
    const uint64_t now_s = payments::now_ms() / 1000;
    const std::string text = "v0:" + time + ":" + request.http.body;
    const std::string wanted = "v0=" + to_hex(jwt::hmac_sha256(bytes_of(secret), bytes_of(text)));
    // Compared by their hashes, so that time tells nothing.
    const auto blind = [&](std::string_view signature) {
        return jwt::hmac_sha256(bytes_of(request.context.settings.secret), bytes_of(signature));
    };
    return !secret.empty() && at_s + FRESH_S > now_s && at_s < now_s + FRESH_S &&
           blind(wanted) == blind(request.header("x-slack-signature"));
}

/// What somebody types in the chat to say who they are here; good for ten minutes.
std::string link_code(const Context& context, const User& user, uint64_t slot) {
    const std::string proof = to_hex(jwt::hmac_sha256(
        bytes_of(context.settings.secret), bytes_of(fmt::format("chat {} {}", user.id, slot))));
    return user.id.substr(0, ID_DIGITS) + proof.substr(0, PROOF_DIGITS);
}

HandlerResult get_chat_code(Request& request) {
    jsonrpc::Writer out;
    out.begin_object();
    out.key("code").string(
        link_code(request.context, request.caller(), payments::now_ms() / CODE_LASTS_MS));
    return json(out.end_object().take());
}

payments::Outcome<std::optional<User>> person_behind(sql::Database& database,
                                                     const std::string& account) {
    TRY(const auto rows,
        database.run("SELECT person FROM chats WHERE account = $1", {account}));
    return rows.empty() ? payments::Outcome<std::optional<User>>(std::optional<User>{})
                        : payments::find_user(database, rows[0].text(0));
}

payments::Outcome<std::string> link(Request& request, const std::string& code) {
    const uint64_t slot = payments::now_ms() / CODE_LASTS_MS;
    TRY(const auto rows,
        request.database.run("SELECT id FROM people WHERE substr(id, 1, 8) = $1",
                                 {code.substr(0, ID_DIGITS)}));
    for (const sql::Row& row : rows) {
        TRY(const auto user, payments::find_user(request.database, row.text(0)));
        if (user && (code == link_code(request.context, *user, slot) ||
                     code == link_code(request.context, *user, slot - 1))) {
            TRY_VOID(request.database.run(
                "INSERT INTO chats(account, person) VALUES ($1, $2) ON "
                "CONFLICT (account) DO UPDATE SET person = excluded.person",
                {request.value("user_id"), user->id}));
            return fmt::format("Welcome, {}. Now you can give bonuses from here.", user->name);
        }
    }
    return std::string("That code is not good any more: your wallet shows a new one.");
}

/// Takes the first word off.
std::string next_word(std::string& text) {
    const size_t begin = std::min(text.find_first_not_of(' '), text.size());
    const size_t end = std::min(text.find(' ', begin), text.size());
    std::string out = text.substr(begin, end - begin);
    text.erase(0, std::min(text.find_first_not_of(' ', end), text.size()));
    return out;
}

/// "<@U123|hanako>" as services write a mention, or a part of a name that only one person has.
payments::Outcome<std::optional<User>> receiver_of(sql::Database& database, std::string word) {
    if (word.starts_with("<@")) {
        return person_behind(database, word.substr(2, word.find_first_of("|>") - 2));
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
        return reply(!receiver
                         ? "I do not know to whom: mention somebody who has linked their wallet, "
                           "or write a name that only one colleague has."
                     : !amount ? amount.error()
                               : "Say what for: everybody will read it.",
                     false);
    }
    const std::string trigger = request.value("trigger_id");
    const auto payment = payments::create_payment(
        request.database, request.context.signer(), request.context.coin, giver,
        {.kind = payments::Kind::bonus,
         .users = {receiver->id},
         .amount = *amount,
         .report_rejection = text,
         .idempotency_key =
             "chat " + (trigger.empty() ? request.header("x-slack-signature") : trigger)},
        uint256{});
    if (!payment) {
        return reply(payment.error().text, false);
    }
    std::string last_error =
        fmt::format("{} gives {} {} {}: {}", giver.name, receiver->name,
                    money::format_amount(*amount, request.context.coin.decimals),
                    request.context.coin.symbol, text);
    request.context.defer(
        CHAT_WITHIN_MS, [id = payment->id, last_error = std::move(last_error),
                         respond = request.respond](sql::Database& database, bool timed_out) {
            const auto now = payments::find_payment(database, id);
            const bool failed = now && *now && (*now)->state == payments::Payment::State::failed;
            const bool done = now && *now && (*now)->state == payments::Payment::State::done;
            if (!failed && !done && !timed_out) {
                return false;
            }
            respond(reply(failed ? (*now)->failure : last_error, !failed));
            return true;
        });
    return std::optional<net::HttpResponse>{};
}

HandlerResult hear_chat(Request& request) {
    if (!is_genuine(request)) {
        report_rejection(request.context, request.database,
                         "a chat command that the chat service did not sign");
        return Err(Error(Error::Kind::forbidden,
                         "the signature is not that of the chat service, or it is old"));
    }
    std::string text = request.value("text");
    if (text.starts_with("link ")) {
        TRY(const std::string answer, link(request, text.substr(5)));
        return reply(answer, false);
    }
    TRY(const auto giver, person_behind(request.database, request.value("user_id")));
    if (!giver || !giver->active) {
        return reply("Who are you? Write 'link' and the code that your wallet shows.", false);
    }
    return give_from_chat(request, *giver, std::move(text));
}

}  // namespace

void add_chat_routes(std::vector<Route>& out) {
    out.push_back({"GET",
                   "/api/chat/code",
                   Access::user,
                   "What to write in the chat once, behind 'link', for your bonuses from there",
                   {},
                   "a code that is good for ten minutes",
                   get_chat_code});
    out.push_back({"POST",
                   "/api/chat",
                   Access::anonymous,
                   "Give a bonus from a chat: '@colleague 20 for the help'. Signed as Slack signs",
                   {{"user_id", "Who writes"},
                    {"text", "What stands behind the command", false},
                    {"trigger_id", "Names the message", false}},
                   "a text for the chat",
                   hear_chat,
                   "application/json",
                   true});
}

}  // namespace otento::api
