// Paying, and hearing what became of it.
#include <wallet/api/routes.hpp>

#include <common/base/hex.hpp>
#include <wallet/coin/coin.hpp>
#include <wallet/coin/node_client.hpp>
#include <wallet/money/amount.hpp>

#include <fmt/format.h>

#include <charconv>

namespace otento::api {
namespace {

using payments::Payment;
using payments::Refusal;

constexpr uint64_t ANSWER_WITHIN_MS = 5'000;  // With what is known by then.
constexpr uint64_t NEWS_WITHIN_MS = 20'000;   // Proxies cut what is silent for longer.

std::string payment_text(const Payment& payment, unsigned places) {
    jsonrpc::Writer out;
    out.begin_object();
    out.key("id").string(payment.id);
    out.key("kind").string(to_string(payment.kind));
    out.key("to").string(payment.receiver);
    out.key("amount").string(money::format_amount(payment.amount, places));
    out.key("category").string(payment.category);
    out.key("message").string(payment.note);
    out.key("state").string(to_string(payment.state));
    out.key("failure").string(payment.failure);
    out.key("transaction").data(payment.transaction);
    out.key("block").number(payment.block);
    out.key("atMs").number(payment.created_ms);
    return out.end_object().take();
}

payments::Outcome<uint256> balance_of(const Call& call) {
    const auto answer = call.desk.ask_ledger([&](coin::Ledger& ledger) {
        return ledger.ask(call.desk.coin.contract, {coin::balance_of(call.who().address)});
    });
    if (!answer) {
        return Err(Refusal(Refusal::Kind::trouble, answer.error()));
    }
    return answer->front();
}

Given pay(Call& call) {
    return order(call, payments::Kind::transfer, {call.value("to")});
}

Given give_bonus(Call& call) {
    return order(call, payments::Kind::bonus, {call.value("to")});
}

Given get_payment(Call& call) {
    TRY(const auto payment, payments::find_payment(call.database, call.value("id")));
    const bool mine =
        payment && (payment->person == call.who().id || payment->receiver == call.who().id);
    if (payment && !mine) {
        note(call.desk, call.database, "a look at somebody else's payment", call.who().id);
    }
    if (!mine) {
        return Err(Refusal(Refusal::Kind::absent, "you have no such payment"));
    }
    return json(payment_text(*payment, call.desk.coin.places));
}

/// A stream of one event, after which the browser asks again (WHATWG HTML, 9.2).
net::HttpResponse news(uint64_t number, bool changed) {
    return {.content_type = "text/event-stream",
            .body = changed ? fmt::format("retry: 50\nid: {}\ndata: changed\n\n", number)
                            : fmt::format("retry: 50\nid: {}\n\n", number),
            .headers = {{"Cache-Control", "no-store"}}};
}

Given get_live(Call& call) {
    std::string last = call.header("last-event-id");
    last = last.empty() ? call.value("since") : last;
    uint64_t known = call.desk.changes;
    std::from_chars(last.data(), last.data() + last.size(), known);
    call.desk.wait(NEWS_WITHIN_MS,
                   [&desk = call.desk, known, respond = call.respond](sql::Database&, bool over) {
                       const uint64_t now = desk.changes;
                       if (now == known && !over) {
                           return false;
                       }
                       respond(news(now, now != known));
                       return true;
                   });
    return std::optional<net::HttpResponse>{};
}

/// Of the last one, or of the first that has failed; with status 202 while one is on its way.
payments::Outcome<net::HttpResponse> outcome_of(sql::Database& database,
                                                const std::vector<std::string>& ids,
                                                unsigned places) {
    std::optional<Payment> told;
    bool sending = false;
    for (const std::string& id : ids) {
        TRY(auto payment, payments::find_payment(database, id));
        if (!payment) {
            return Err(Refusal(Refusal::Kind::trouble, "the payment is lost"));
        }
        sending = sending || payment->state == Payment::State::sending;
        if (!told || told->state != Payment::State::failed) {
            told = std::move(payment);
        }
    }
    net::HttpResponse out = json(payment_text(*told, places));
    out.status = sending ? 202 : 200;
    return out;
}

const std::vector<Field> PAYS{{"to", "Id of whom you pay"},
                              {"amount", "As people write amounts: \"12.50\", \"1,000\""}};

std::vector<Field> with(std::vector<Field> more) {
    std::vector<Field> out = PAYS;
    out.insert(out.end(), more.begin(), more.end());
    return out;
}

}  // namespace

Given order(Call& call, payments::Kind kind, std::vector<std::string> people) {
    payments::Wish wish{.kind = kind,
                        .people = std::move(people),
                        .category = call.value("category"),
                        .note = call.value("message"),
                        .once = call.header("idempotency-key")};
    if (call.values.contains("amount")) {
        const auto amount = money::parse_amount(call.value("amount"), call.desk.coin.places);
        if (!amount) {
            return Err(Refusal(Refusal::Kind::wrong, amount.error()));
        }
        wish.amount = *amount;
    }
    return order_wish(call, wish);
}

Given order_wish(Call& call, const payments::Wish& wish) {
    return order_all(call, {wish});
}

Given order_all(Call& call, const std::vector<payments::Wish>& wishes) {
    std::vector<std::string> ids;
    for (const payments::Wish& wish : wishes) {
        uint256 balance;
        if (wish.kind == payments::Kind::transfer) {
            TRY(balance, balance_of(call));
        }
        TRY(const Payment payment, payments::take_wish(call.database, call.desk.signer(),
                                                       call.desk.coin, call.who(), wish, balance));
        ids.push_back(payment.id);
    }
    call.desk.wait(ANSWER_WITHIN_MS, [ids = std::move(ids), places = call.desk.coin.places,
                                      respond = call.respond](sql::Database& database, bool over) {
        auto out = outcome_of(database, ids, places);
        if (out && out->status == 202 && !over) {
            return false;
        }
        respond(out ? *std::move(out) : refused(out.error()));
        return true;
    });
    return std::optional<net::HttpResponse>{};
}

void add_payment_calls(std::vector<Route>& out) {
    constexpr std::string_view GIVES =
        "the payment: state is sending, done or failed. Needs the header Idempotency-Key: a "
        "request "
        "that comes again with it pays nothing more";
    out.push_back({"POST", "/api/payments", Access::user, "Pay somebody",
                   with({{"message", "What for; you two can read it", false}}), GIVES, pay});
    out.push_back({"POST", "/api/bonuses", Access::user,
                   "Give somebody a bonus out of your allowance",
                   with({{"message", "What for; everybody can read it"},
                         {"category", "A word for the kind of merit", false}}),
                   GIVES, give_bonus});
    out.push_back({"GET",
                   "/api/payment",
                   Access::user,
                   "What became of a payment",
                   {{"id", "Of the payment"}},
                   "the payment",
                   get_payment});
    out.push_back({"GET",
                   "/api/live",
                   Access::user,
                   "Hear when something has changed",
                   {{"since", "changes of /api/me: what has happened since then counts", false}},
                   "an event for each change, as an EventSource reads it",
                   get_live,
                   "text/event-stream"});
}

}  // namespace otento::api
