// Handlers that preview and carry out reversals.
#include <wallet/treasury/handlers.hpp>

#include <wallet/money/amount.hpp>
#include <wallet/payments/approval_limit.hpp>
#include <wallet/payments/user_text.hpp>
#include <wallet/treasury/reversals.hpp>

namespace otento::treasury {
namespace {

using api::HandlerResult;
using api::Request;
using payments::Payment;

void write_party(jsonrpc::Writer& out, const std::optional<User>& user) {
    if (user) {
        api::write_user(out, *user);
    } else {
        out.null();
    }
}

HandlerResult get_reversal(Request& request) {
    TRY(const Reversal reversal,
        preview_reversal(request.admin_context(), request.value("transaction")));
    TRY(const auto clearance,
        payments::clear_supply_change(request.admin_context(), reversal.amount));
    jsonrpc::Writer out;
    out.begin_object().key("kind").string(reversal.kind);
    write_party(out.key("from"), reversal.from);
    write_party(out.key("to"), reversal.to);
    out.key("amount").string(money::format_amount(reversal.amount, request.context.coin.decimals));
    out.key("possible").boolean(!reversal.problem);
    out.key("problem").string(reversal.problem ? reversal.problem->text : "");
    out.key("needsApproval")
        .boolean(!reversal.problem && clearance == payments::Clearance::proposal);
    out.key("reversed").boolean(reversal.reversed);
    return api::json(out.end_object().take());
}

net::HttpResponse reversal_response(Payment::State state, std::string_view failure) {
    jsonrpc::Writer out;
    out.begin_object().key("state").string(to_string(state)).key("failure").string(failure);
    net::HttpResponse response = api::json(out.end_object().take());
    response.status = state == Payment::State::sending ? 202 : 200;
    return response;
}

/// Returns the state of a pending payment, or else of a failed one, or else 'done'.
Outcome<net::HttpResponse> reversals_response(sql::Database& database,
                                              const std::vector<std::string>& payment_ids) {
    Payment shown{.state = Payment::State::done};
    for (const std::string& id : payment_ids) {
        TRY(const auto found, payments::find_payment(database, id));
        const Payment payment = found.value_or(Payment{});
        if (payment.state == Payment::State::sending) {
            return reversal_response(payment.state, payment.failure);
        }
        shown = payment.state == Payment::State::failed ? payment : shown;
    }
    // A client that reads the history next must find the transactions marked as reversed.
    TRY_VOID(update_reversals(database));
    return reversal_response(shown.state, shown.failure);
}

HandlerResult respond_to_reversal(Request& request, const Submission& submission) {
    if (submission.payment_ids.empty()) {
        return api::respond_to_submission(request, submission);
    }
    auto poll = [ids = submission.payment_ids, respond = request.respond](sql::Database& database,
                                                                          bool timed_out) {
        auto response = reversals_response(database, ids);
        if (response && response->status == 202 && !timed_out) {
            return false;
        }
        respond(response ? *std::move(response) : api::error_response(response.error()));
        return true;
    };
    request.context.defer(api::PAYMENT_WAIT_MS, std::move(poll));
    return std::optional<net::HttpResponse>{};
}

HandlerResult post_reversals(Request& request) {
    TRY_VOID(require_current_index(request.context, request.database));
    const auto submission =
        reverse_transactions(request.admin_context(), request.list,
                             std::string(payments::trim_spaces(request.value("reason"))));
    if (!submission && submission.error().code == SIGNING_POLICY_VIOLATION) {
        return reversal_response(Payment::State::failed, submission.error().text);
    }
    return submission ? respond_to_reversal(request, *submission) : Err(submission.error());
}

Outcome<Submission> carry_out_reversal(Request& request, const payments::AuditRecord& record) {
    TRY_VOID(require_current_index(request.context, request.database));
    return approve_reversal(request.admin_context(), record);
}

}  // namespace

void add_reversal_handlers(api::Feature& out) {
    out.proposal_kinds.push_back(
        {.name = REVERSAL_ACTION, .carry_out = carry_out_reversal, .respond = respond_to_reversal});
    out.routes.push_back(
        {.method = "GET",
         .path = "/api/admin/reversal",
         .access = api::Access::admin,
         .description = "Preview the reversal of a bonus or transfer",
         .fields = {{"transaction", "The transaction's hash"}},
         .response_description =
             "The transaction's kind, users and amount, whether it is reversed, and whether a "
             "reversal "
             "is possible and needs approval. The field 'problem' says why it is not possible.",
         .handler = get_reversal});
    out.routes.push_back(
        {.method = "POST",
         .path = "/api/admin/reversals",
         .access = api::Access::admin,
         .description = "Reverse bonuses or transfers: burn the coins of a bonus, or return those "
                        "of a transfer",
         .fields = {{"transactions", "The hashes of up to 20 transactions", true, true},
                    {"reason", "The reason, which both users see, in up to 280 characters"}},
         .response_description =
             "The state (sending, done or failed) and 'failure' or, above your approval limit, a "
             "proposal "
             "with the state 'proposed'. The request needs an Idempotency-Key header.",
         .handler = post_reversals});
}

}  // namespace otento::treasury
