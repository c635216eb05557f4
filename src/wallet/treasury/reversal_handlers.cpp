// Handlers that preview and carry out reversals.
#include <wallet/approvals/approval_limit.hpp>
#include <wallet/treasury/handlers.hpp>
#include <wallet/treasury/reversals.hpp>
#include <wallet/users/user_text.hpp>

namespace otento::treasury {
namespace {

struct Transaction : api::Input {
    std::string hash = required("transaction", "The transaction's hash");
};
struct Preview : Reversal {
    bool needs_approval = false;
};

void describe(Output& out, const Preview& preview) {
    out.type("Reversal").field("kind", api::OneOf{preview.kind, "bonus|transfer|mint|burn"});
    out.field("from", preview.from).field("to", preview.to).field("amount", preview.amount);
    out.field("possible", !preview.problem)
        .field("problem", preview.problem ? preview.problem->text : Message());
    out.field("needsApproval", preview.needs_approval).field("reversed", preview.reversed);
}

Outcome<Preview> get_reversal(Request& request, const Transaction& in) {
    TRY(const Reversal reversal, preview_reversal(request.admin_context(), in.hash));
    TRY(const auto clearance,
        approvals::clear_supply_change(request.admin_context(), reversal.amount));
    return Preview{reversal, !reversal.problem && clearance == approvals::Clearance::proposal};
}

api::Sent<api::Progress> respond_to_reversal(const Request& request, const Submission& submission) {
    if (submission.payment_ids.empty()) {
        return request.send(api::progress_of(submission));
    }
    return request.await<api::Progress>(
        [ids = submission.payment_ids, &outbox = request.context.outbox](
            sql::Database& database) mutable -> Outcome<api::Progress> {
            TRY(const payments::Payment payment, api::read_deciding_payment(database, ids));
            // A client that reads the history next must find the transactions marked as reversed.
            TRY_VOID(update_reversals(database));
            return api::progress_of({&payment, 1}, outbox);
        });
}

struct ReversalFields : api::Input {
    std::vector<std::string> transactions =
        list("transactions", "The hashes of up to 20 transactions");
    std::string reason{users::trim_spaces(
        required("reason", "The reason, which both users see, in up to 280 characters"))};
};

Outcome<api::Sent<api::Progress>> post_reversals(Request& request, const ReversalFields& in) {
    TRY_VOID(require_current_index(request.context, request.database));
    const auto submission =
        reverse_transactions(request.admin_context(), in.transactions, in.reason);
    if (!submission && submission.error().code != SIGNING_POLICY_VIOLATION) {
        return Err(submission.error());
    }
    return submission
               ? respond_to_reversal(request, *submission)
               : request.send(api::Progress{.state = "failed", .failure = submission.error().text});
}

Outcome<Submission> carry_out_reversal(Request& request, const approvals::AuditRecord& record) {
    TRY_VOID(require_current_index(request.context, request.database));
    return approve_reversal(request.admin_context(), record);
}

}  // namespace

void add_reversal_handlers(api::Feature& out) {
    out.proposal_kinds.push_back(
        {REVERSAL_ACTION, carry_out_reversal,
         [](const Request& request, const Submission& submission) -> api::Operation {
             return respond_to_reversal(request, submission);
         }});
    out.routes.get("/api/admin/reversal", Access::admin, "reversal", get_reversal,
                   "Preview the reversal of a bonus or transfer");
    out.routes.post(
        "/api/admin/reversals", Access::admin, "reverse", post_reversals,
        "Reverse bonuses or transfers: burn the coins of a bonus, or return those of a transfer",
        {.details = "Above your approval limit, the response is a proposal.",
         .key = api::Key::required});
}

}  // namespace otento::treasury
