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

using payments::Error;
using payments::Payment;

constexpr uint64_t ANSWER_WITHIN_MS = 5'000;  // With what is known by then.
constexpr uint64_t NEWS_WITHIN_MS = 20'000;   // Proxies cut what is silent for longer.

std::string payment_text(const Payment& payment, unsigned decimals) {
    jsonrpc::Writer out;
    out.begin_object();
    out.key("id").string(payment.id);
    out.key("kind").string(to_string(payment.kind));
    out.key("to").string(payment.receiver);
    out.key("amount").string(money::format_amount(payment.amount, decimals));
    out.key("category").string(payment.category);
    out.key("message").string(payment.report_rejection);
    out.key("state").string(to_string(payment.state));
    out.key("failure").string(payment.failure);
    out.key("transaction").data(payment.transaction);
    out.key("block").number(payment.block);
    out.key("atMs").number(payment.created_ms);
    return out.end_object().take();
}

payments::Outcome<uint256> balance_of(const Request& request) {
    const auto answer = request.context.with_node([&](coin::NodeClient& node) {
        return node.call(request.context.coin.contract,
                         {coin::balance_of(request.caller().address)});
    });
    if (!answer) {
        return Err(Error(Error::Kind::error, answer.error()));
    }
    return answer->front();
}

HandlerResult pay(Request& request) {
    return order(request, payments::Kind::transfer, {request.value("to")});
}

HandlerResult give_bonus(Request& request) {
    return order(request, payments::Kind::bonus, {request.value("to")});
}

HandlerResult get_payment(Request& request) {
    TRY(const auto payment, payments::find_payment(request.database, request.value("id")));
    const bool mine = payment && (payment->user == request.caller().id ||
                                  payment->receiver == request.caller().id);
    if (payment && !mine) {
        report_rejection(request.context, request.database, "a look at somebody else's payment",
                         request.caller().id);
    }
    if (!mine) {
        return Err(Error(Error::Kind::absent, "you have no such payment"));
    }
    return json(payment_text(*payment, request.context.coin.decimals));
}

/// A stream of one event, after which the browser asks again (WHATWG HTML, 9.2).
net::HttpResponse news(uint64_t number, bool changed) {
    return {.content_type = "text/event-stream",
            .body = changed ? fmt::format("retry: 50\nid: {}\ndata: changed\n\n", number)
                            : fmt::format("retry: 50\nid: {}\n\n", number),
            .headers = {{"Cache-Control", "no-store"}}};
}

HandlerResult get_live(Request& request) {
    std::string last = request.header("last-event-id");
    last = last.empty() ? request.value("since") : last;
    uint64_t known = request.context.change_count;
    std::from_chars(last.data(), last.data() + last.size(), known);
    request.context.defer(NEWS_WITHIN_MS,
                          [&context = request.context, known, respond = request.respond](
                              sql::Database&, bool timed_out) {
                              const uint64_t now = context.change_count;
                              if (now == known && !timed_out) {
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
                                                unsigned decimals) {
    std::optional<Payment> last_error;
    bool sending = false;
    for (const std::string& id : ids) {
        TRY(auto payment, payments::find_payment(database, id));
        if (!payment) {
            return Err(Error(Error::Kind::error, "the payment is lost"));
        }
        sending = sending || payment->state == Payment::State::sending;
        if (!last_error || last_error->state != Payment::State::failed) {
            last_error = std::move(payment);
        }
    }
    net::HttpResponse out = json(payment_text(*last_error, decimals));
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

HandlerResult order(Request& request, payments::Kind kind, std::vector<std::string> users) {
    payments::PaymentRequest wish{.kind = kind,
                                  .users = std::move(users),
                                  .category = request.value("category"),
                                  .report_rejection = request.value("message"),
                                  .idempotency_key = request.header("idempotency-key")};
    if (request.values.contains("amount")) {
        const auto amount =
            money::parse_amount(request.value("amount"), request.context.coin.decimals);
        if (!amount) {
            return Err(Error(Error::Kind::wrong, amount.error()));
        }
        wish.amount = *amount;
    }
    return order_wish(request, wish);
}

HandlerResult order_wish(Request& request, const payments::PaymentRequest& wish) {
    return order_all(request, {wish});
}

HandlerResult order_all(Request& request, const std::vector<payments::PaymentRequest>& wishes) {
    std::vector<std::string> ids;
    for (const payments::PaymentRequest& wish : wishes) {
        uint256 balance;
        if (wish.kind == payments::Kind::transfer) {
            TRY(balance, balance_of(request));
        }
        TRY(const Payment payment,
            payments::create_payment(request.database, request.context.signer(),
                                     request.context.coin, request.caller(), wish, balance));
        ids.push_back(payment.id);
    }
    request.context.defer(ANSWER_WITHIN_MS,
                          [ids = std::move(ids), decimals = request.context.coin.decimals,
                           respond = request.respond](sql::Database& database, bool timed_out) {
                              auto out = outcome_of(database, ids, decimals);
                              if (out && out->status == 202 && !timed_out) {
                                  return false;
                              }
                              respond(out ? *std::move(out) : error_response(out.error()));
                              return true;
                          });
    return std::optional<net::HttpResponse>{};
}

void add_payment_routes(std::vector<Route>& out) {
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
