// Handlers for the approval limit and for proposals that wait for a second administrator.
#include <wallet/api/uploads.hpp>

#include <wallet/api/features.hpp>
#include <wallet/money/amount.hpp>
#include <wallet/payments/approvals.hpp>

namespace otento::api {
namespace {

constexpr size_t RECIPIENTS_LISTED_MAX = 200;

HandlerResult post_approval_limit(Request& request) {
    TRY(const uint256 limit,
        payments::parse_coin_amount(request.context.coin, request.value("amount")));
    TRY(const auto submission, payments::set_approval_limit(request.admin_context(), limit));
    return respond_to_submission(request, submission);
}

HandlerResult get_approval_limit(Request& request) {
    TRY(const auto usage,
        payments::read_limit_usage(request.database, request.caller().id, payments::now_ms()));
    const auto amount = [&](const uint256& value) {
        return money::format_amount(value, request.context.coin.decimals);
    };
    jsonrpc::Writer out;
    out.begin_object();
    out.key("limit").string(usage.limit ? amount(*usage.limit) : "");
    out.key("used").string(amount(usage.used));
    out.key("remaining").string(usage.limit ? amount(usage.remaining()) : "");
    return json(out.end_object().take());
}

HandlerResult get_proposals(Request& request) {
    TRY(const auto proposals, payments::list_proposals(request.database));
    jsonrpc::Writer out;
    out.begin_array();
    for (const payments::Proposal& proposal : proposals) {
        out.begin_object();
        out.key("id").string(proposal.id);
        out.key("by").string(proposal.proposer_name);
        out.key("kind").string(proposal.action.kind);
        out.key("to").string(proposal.receiver_name);
        out.key("amount").string(
            money::format_amount(proposal.action.amount, request.context.coin.decimals));
        out.key("toEmail").string(proposal.receiver_email);
        out.key("people").number(proposal.action.recipients);
        out.key("total").string(
            money::format_amount(proposal.action.total(), request.context.coin.decimals));
        out.key("note").string(proposal.action.note);
        out.key("atMs").number(proposal.created_ms);
        out.key("mine").boolean(proposal.proposer_id == request.caller().id);
        TRY(const std::string description,
            payments::describe_action(request.admin_context(), proposal.action));
        out.key("description").string(request.translate(description));
        TRY(const auto ids, payments::proposal_recipients(request.database, proposal.id));
        out.key("recipients").begin_array();
        for (const std::string& id :
             std::span(ids).first(std::min(ids.size(), RECIPIENTS_LISTED_MAX))) {
            TRY(const std::string label, payments::user_label(request.database, id));
            out.string(label);
        }
        out.end_array().key("details").begin_object();
        for (const auto& [name, value] : proposal.action.details) {
            out.key(name).string(value);
        }
        out.end_object().end_object();
    }
    return json(out.end_array().take());
}

/// Returns the kind of proposal that a feature defines under this name, or null.
const ProposalKind* find_proposal_kind(std::string_view name) {
    for (const Feature& feature : features()) {
        for (const ProposalKind& kind : feature.proposal_kinds) {
            if (kind.name == name) {
                return &kind;
            }
        }
    }
    return nullptr;
}

HandlerResult post_approval(Request& request) {
    const auto carry_out =
        [&](const payments::AuditRecord& record) -> Outcome<payments::Submission> {
        if (const ProposalKind* kind = find_proposal_kind(record.action.kind)) {
            return kind->carry_out(request, record);
        }
        return Err(payments::unknown_proposal_kind());
    };
    const std::string id = request.value("id");
    TRY(const auto submission, payments::approve_proposal(request.admin_context(), id, carry_out));
    TRY(const std::string name, payments::find_action_kind(request.database, id));
    if (const ProposalKind* kind = find_proposal_kind(name)) {
        return kind->respond(request, submission);
    }
    if (!submission.payroll_name.empty()) {
        start_payroll_job(request);
        return respond_with_payroll(request, submission.payroll_name);
    }
    return respond_to_submission(request, submission);
}

HandlerResult post_withdrawal(Request& request) {
    TRY_VOID(payments::withdraw_proposal(request.admin_context(), request.value("id")));
    return json("{}");
}

}  // namespace

void add_approval_routes(std::vector<Route>& out) {
    out.push_back(
        {.method = "POST",
         .path = "/api/admin/limit",
         .access = Access::admin,
         .description =
             "Set the most that one administrator may mint, burn, reverse, pay in payrolls and "
             "grant or schedule as allowances within 24 hours without approval",
         .fields = {{"amount", AMOUNT_FIELD}},
         .response_description =
             "The state 'done' if the new approval limit is in effect, or "
             "'proposed' if it is an increase that a second administrator must approve.",
         .handler = post_approval_limit});
    out.push_back({.method = "GET",
                   .path = "/api/admin/usage",
                   .access = Access::admin,
                   .description = "Get the approval limit and your use of it",
                   .response_description =
                       "The limit, the sum that you have used in the last 24 hours, and what "
                       "remains. The fields 'limit' and 'remaining' are empty if no limit is set.",
                   .handler = get_approval_limit});
    out.push_back(
        {.method = "GET",
         .path = "/api/admin/proposals",
         .access = Access::admin,
         .description = "List the proposals that await a second administrator",
         .response_description =
             "The proposals that await approval, oldest first. The kind is "
             "mint, burn, grant, payroll, limit, schedule, raise, reversal, refund or leaver. "
             "The field 'recipients' names up to 200 of them. The field "
             "'note' is the "
             "message of a mint or burn, the reason for a reversal, or the name of a "
             "payroll batch. "
             "The field 'description' says what an approval does.",
         .handler = get_proposals});
    out.push_back(
        {.method = "POST",
         .path = "/api/admin/approve",
         .access = Access::admin,
         .description = "Approve and carry out another administrator's proposal",
         .fields = {{"id", "The proposal's ID"}},
         .response_description =
             "If the approved proposal is a mint, burn or allowance, the response is the "
             "payment that carries it out. For a payroll, it is the batch. If it is a "
             "change of the approval limit or the allowance schedule, or a raise, the response "
             "contains only the state 'done'. "
             "A proposal of the kind leaver or raise becomes your own if it exceeds your "
             "approval limit.",
         .handler = post_approval});
    out.push_back({.method = "POST",
                   .path = "/api/admin/withdraw",
                   .access = Access::admin,
                   .description = "Withdraw or decline a proposal without carrying it out",
                   .fields = {{"id", "The proposal's ID"}},
                   .response_description = "An empty object.",
                   .handler = post_withdrawal});
}

}  // namespace otento::api
