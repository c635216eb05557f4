// Handlers for the approval limit and for proposals that wait for a second administrator.
#include <wallet/api/routes.hpp>

#include <wallet/money/amount.hpp>
#include <wallet/payments/approvals.hpp>

namespace otento::api {
namespace {

HandlerResult post_approval_limit(Request& request) {
    TRY(const uint256 limit,
        payments::parse_coin_amount(request.context.coin, request.value("amount")));
    TRY(const auto submission, payments::set_approval_limit(request.admin_context(), limit));
    return respond_to_submission(request, submission);
}

HandlerResult get_proposals(Request& request) {
    TRY(const auto proposals, payments::list_proposals(request.database));
    jsonrpc::Writer out;
    out.begin_array();
    for (const payments::Proposal& proposal : proposals) {
        out.begin_object();
        out.key("id").string(proposal.id);
        out.key("by").string(proposal.proposer_name);
        out.key("kind").string(proposal.kind);
        out.key("to").string(proposal.receiver_name);
        out.key("amount").string(
            money::format_amount(proposal.amount, request.context.coin.decimals));
        out.key("atMs").number(proposal.created_ms);
        out.key("mine").boolean(proposal.proposer_id == request.caller().id);
        out.end_object();
    }
    return json(out.end_array().take());
}

HandlerResult post_approval(Request& request) {
    TRY(const auto submission,
        payments::approve_proposal(request.admin_context(), request.value("id")));
    return respond_to_submission(request, submission);
}

HandlerResult post_withdrawal(Request& request) {
    TRY_VOID(payments::delete_proposal(request.database, request.value("id")));
    return json("{}");
}

}  // namespace

void add_approval_routes(std::vector<Route>& out) {
    out.push_back(
        {.method = "POST",
         .path = "/api/admin/limit",
         .access = Access::admin,
         .description = "Set the most that one administrator may mint or burn without approval",
         .fields = {{"amount", AMOUNT_FIELD}},
         .response_description =
             "The state 'done' if the new approval limit is in effect, or "
             "'proposed' if it is an increase that a second administrator must approve.",
         .handler = post_approval_limit});
    out.push_back({.method = "GET",
                   .path = "/api/admin/proposals",
                   .access = Access::admin,
                   .description = "List the proposals that await a second administrator",
                   .response_description = "The proposals that await approval, oldest first.",
                   .handler = get_proposals});
    out.push_back({.method = "POST",
                   .path = "/api/admin/approve",
                   .access = Access::admin,
                   .description = "Approve and carry out another administrator's proposal",
                   .fields = {{"id", "The proposal's ID"}},
                   .response_description =
                       "If the approved proposal is a mint or burn, the response is the "
                       "payment that carries it out. If it is a change of the approval "
                       "limit, the response contains only the state 'done'.",
                   .handler = post_approval});
    out.push_back({.method = "POST",
                   .path = "/api/admin/withdraw",
                   .access = Access::admin,
                   .description = "Withdraw a proposal without carrying it out",
                   .fields = {{"id", "The proposal's ID"}},
                   .response_description = "An empty object.",
                   .handler = post_withdrawal});
}

}  // namespace otento::api
