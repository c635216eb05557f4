// Handlers that create payments and bonuses, report their state and stream changes.
#include <wallet/api/routes.hpp>

#include <common/base/hex.hpp>
#include <wallet/api/access.hpp>
#include <wallet/payments/events.hpp>
#include <wallet/payments/history.hpp>

#include <charconv>

namespace otento::api {
namespace {

using payments::Payment;

HandlerResult get_payment(Request& request) {
    TRY(auto payment, payments::find_payment(request.database, request.value("id")));
    const bool is_party = payment && (payment->user == request.caller().id ||
                                      payment->receiver == request.caller().id);
    if (payment && !is_party) {
        report_rejection(request.context, request.database,
                         payments::RejectionReason::foreign_payment, request.caller().id);
    }
    if (!is_party) {
        return fail(PAYMENT_NOT_FOUND, msg::payment_not_found());
    }
    if (payment->kind == payments::Kind::bonus && request.caller().role != payments::Role::admin) {
        TRY(const bool hidden,
            payments::is_message_hidden(request.database, to_hex0x(payment->transaction)));
        payment->note = hidden ? "" : payment->note;
    }
    net::HttpResponse out = payment_response(request.context, *payment);
    out.status = 200;
    return out;
}

HandlerResult get_live(Request& request) {
    std::string last = request.header("last-event-id");
    last = last.empty() ? request.value("since") : last;
    uint64_t known = request.context.change_count;
    std::from_chars(last.data(), last.data() + last.size(), known);
    request.context.live.subscribe({.account = request.caller().address,
                                    .known = known,
                                    .feed = request.value("feed") == "1",
                                    .respond = request.respond,
                                    .notifications = request.value("notifications") == "1"},
                                   payments::now_ms());
    return std::optional<net::HttpResponse>{};
}

/// The payments that one response waits for.
struct PaymentGroup {
    std::vector<std::string> ids{};
    size_t finished = 0;  ///< The number of payments at the start of `ids` that have finished.
    std::optional<Payment> failed{};  ///< The first payment that failed.
};

/// Returns the response for a group of payments: the first that is still sending, or else the first
/// that failed, or else the last.
Outcome<net::HttpResponse> group_response(const Context& context, sql::Database& database,
                                                    PaymentGroup& group) {
    for (;; ++group.finished) {
        TRY(const auto payment, payments::find_payment(database, group.ids[group.finished]));
        if (!payment) {
            return fail(INTERNAL_ERROR, msg::payment_missing());
        }
        if (payment->state == Payment::State::sending) {
            return payment_response(context, *payment);
        }
        if (payment->state == Payment::State::failed && !group.failed) {
            group.failed = payment;
        }
        if (group.finished + 1 == group.ids.size()) {
            return payment_response(context, group.failed.value_or(*payment));
        }
    }
}

/// Delays the HTTP response until the given payments have succeeded or failed, or until
/// PAYMENT_WAIT_MS has passed.
HandlerResult await_payments(Request& request, const std::vector<std::string>& ids) {
    auto poll = [group = PaymentGroup{.ids = ids}, &context = request.context,
                 respond = request.respond](sql::Database& database, bool timed_out) mutable {
        auto response = group_response(context, database, group);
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
    if (KIND == payments::Kind::bonus && request.value("category") == payments::REACTION_CATEGORY) {
        return fail(INVALID_REQUEST, msg::category_reserved());
    }
    TRY_VOID(request.context.intake.submit(
        {.caller = request.caller(),
         .request = {.kind = KIND,
                     .users = {request.value("to")},
                     .amount = amount,
                     .category = request.value("category"),
                     .note = request.value("message"),
                     .idempotency_key = request.header("idempotency-key")},
         .respond = request.respond}));
    return std::optional<net::HttpResponse>{};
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
        msg::needs_approval());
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
                     false},
                    {"feed", "1 to have new public bonuses reported as an event named 'feed'",
                     false},
                    {"notifications",
                     "1 to have your new notifications reported as an event named 'notification'",
                     false}},
         .response_description = "A server-sent event stream for an EventSource, with an event "
                                 "after each change that concerns you.",
         .handler = get_live,
         .content_type = "text/event-stream"});
}

}  // namespace otento::api
