// Handlers that create payments and bonuses, report their state and stream changes.
#include <wallet/api/routes.hpp>

#include <common/base/hex.hpp>
#include <wallet/api/access.hpp>
#include <wallet/coin/coin.hpp>
#include <wallet/coin/node_client.hpp>
#include <wallet/money/amount.hpp>

#include <fmt/format.h>

#include <charconv>

namespace otento::api {
namespace {

using payments::Error;
using payments::Payment;

/// How long a request waits for its payment to finish before it reports the state `sending`.
constexpr uint64_t PAYMENT_WAIT_MS = 5'000;
/// How long an event stream waits for a change. Proxies close connections that idle for longer.
constexpr uint64_t STREAM_WAIT_MS = 20'000;

std::string payment_json(const Payment& payment, unsigned decimals) {
    jsonrpc::Writer out;
    out.begin_object();
    out.key("id").string(payment.id);
    out.key("kind").string(to_string(payment.kind));
    out.key("to").string(payment.receiver);
    out.key("amount").string(money::format_amount(payment.amount, decimals));
    out.key("category").string(payment.category);
    out.key("message").string(payment.note);
    out.key("state").string(to_string(payment.state));
    out.key("failure").string(payment.failure);
    out.key("transaction").data(payment.transaction);
    out.key("block").number(payment.block);
    out.key("atMs").number(payment.created_ms);
    return out.end_object().take();
}

payments::Outcome<uint256> balance_of(const Request& request) {
    const auto words = request.context.with_node([&](coin::NodeClient& node) {
        return node.call(request.context.coin.contract,
                         {coin::balance_of(request.caller().address)});
    });
    if (!words) {
        return Err(Error(payments::CHAIN_UNAVAILABLE, words.error()));
    }
    return words->front();
}

HandlerResult get_payment(Request& request) {
    TRY(const auto payment, payments::find_payment(request.database, request.value("id")));
    const bool is_party = payment && (payment->user == request.caller().id ||
                                      payment->receiver == request.caller().id);
    if (payment && !is_party) {
        report_rejection(request.context, request.database,
                         payments::RejectionReason::foreign_payment, request.caller().id);
    }
    if (!is_party) {
        return Err(Error(payments::PAYMENT_NOT_FOUND,
                         "you have not sent or received a payment with this ID"));
    }
    return json(payment_json(*payment, request.context.coin.decimals));
}

/// Returns a server-sent event response, which has one event if `changed` is true and none
/// otherwise. The browser then reconnects and sends `number` as Last-Event-ID (WHATWG HTML, 9.2).
net::HttpResponse event_stream(uint64_t number, bool changed) {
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
    request.context.defer(STREAM_WAIT_MS,
                          [&context = request.context, known, respond = request.respond](
                              sql::Database&, bool timed_out) {
                              const uint64_t now = context.change_count;
                              if (now == known && !timed_out) {
                                  return false;
                              }
                              respond(event_stream(now, now != known));
                              return true;
                          });
    return std::optional<net::HttpResponse>{};
}

/// Returns the response for a group of payments: the first that failed, or else the last. The
/// status is 202 while any of them is still sending.
payments::Outcome<net::HttpResponse> payments_response(sql::Database& database,
                                                       const std::vector<std::string>& ids,
                                                       unsigned decimals) {
    std::optional<Payment> reported;
    bool sending = false;
    for (const std::string& id : ids) {
        TRY(auto payment, payments::find_payment(database, id));
        if (!payment) {
            return Err(Error(
                payments::INTERNAL_ERROR,
                "the payment is missing from the database; retry with the same Idempotency-Key"));
        }
        sending = sending || payment->state == Payment::State::sending;
        if (!reported || reported->state != Payment::State::failed) {
            reported = std::move(payment);
        }
    }
    net::HttpResponse out = json(payment_json(*reported, decimals));
    out.status = sending ? 202 : 200;
    return out;
}

/// Delays the HTTP response until the given payments have succeeded or failed, or until
/// PAYMENT_WAIT_MS has passed.
HandlerResult await_payments(Request& request, const std::vector<std::string>& ids) {
    auto poll = [ids, decimals = request.context.coin.decimals, respond = request.respond](
                    sql::Database& database, bool timed_out) {
        auto response = payments_response(database, ids, decimals);
        if (response && response->status == 202 && !timed_out) {
            return false;
        }
        respond(response ? *std::move(response) : error_response(response.error()));
        return true;
    };
    request.context.defer(PAYMENT_WAIT_MS, std::move(poll));
    return std::optional<net::HttpResponse>{};
}

/// Handles a transfer or a bonus from the caller to another user.
template <payments::Kind KIND>
HandlerResult post_payment(Request& request) {
    TRY(const uint256 amount,
        payments::parse_coin_amount(request.context.coin, request.value("amount")));
    uint256 balance;
    if (KIND == payments::Kind::transfer) {
        TRY(balance, balance_of(request));
    }
    const payments::PaymentRequest details{.kind = KIND,
                                           .users = {request.value("to")},
                                           .amount = amount,
                                           .category = request.value("category"),
                                           .note = request.value("message"),
                                           .idempotency_key = request.header("idempotency-key")};
    TRY(const Payment payment,
        payments::create_payment(request.database, request.context.signer(), request.context.coin,
                                 request.caller(), details, balance));
    return await_payments(request, {payment.id});
}

}  // namespace

HandlerResult respond_to_submission(Request& request, const payments::Submission& submission) {
    if (!submission.payment_ids.empty()) {
        return await_payments(request, submission.payment_ids);
    }
    if (submission.proposal_id.empty()) {
        return json(R"({"state":"done"})");
    }
    jsonrpc::Writer out;
    out.begin_object();
    out.key("id").string(submission.proposal_id);
    out.key("state").string("proposed");
    out.key("failure").string(
        "the amount exceeds the approval limit (the most that one administrator may mint or burn "
        "alone); a second administrator must approve it");
    net::HttpResponse response = json(out.end_object().take());
    response.status = 202;
    return response;
}

void add_payment_routes(std::vector<Route>& out) {
    out.push_back({.method = "POST",
                   .path = "/api/payments",
                   .access = Access::user,
                   .description = "Pay another user",
                   .fields = {{"to", "The recipient's user ID"},
                              {"amount", AMOUNT_FIELD},
                              {"message", "A private message to the recipient", false}},
                   .response_description = PAYMENT_RESPONSE,
                   .handler = post_payment<payments::Kind::transfer>});
    out.push_back(
        {.method = "POST",
         .path = "/api/bonuses",
         .access = Access::user,
         .description = "Give another user a bonus from your allowance",
         .fields = {{"to", "The recipient's user ID"},
                    {"amount", AMOUNT_FIELD},
                    {"message", "The reason for the bonus, which all users can read"},
                    {"category", "The category of the bonus in up to 32 bytes, such as 'teamwork'",
                     false}},
         .response_description = PAYMENT_RESPONSE,
         .handler = post_payment<payments::Kind::bonus>});
    out.push_back({.method = "GET",
                   .path = "/api/payment",
                   .access = Access::user,
                   .description = "Get a payment that you sent or received",
                   .fields = {{"id", "The payment's ID"}},
                   .response_description = "The requested payment. Its field 'state' is 'sending' "
                                           "(not confirmed yet), 'done' or 'failed'.",
                   .handler = get_payment});
    out.push_back(
        {.method = "GET",
         .path = "/api/live",
         .access = Access::user,
         .description = "Subscribe to changes of payments and balances",
         .fields = {{"since",
                     "The value of the field 'changes' from /api/me; the stream reports payment "
                     "and balance changes made since then",
                     false}},
         .response_description =
             "A server-sent event stream for an EventSource, with an event after each change.",
         .handler = get_live,
         .content_type = "text/event-stream"});
}

}  // namespace otento::api
