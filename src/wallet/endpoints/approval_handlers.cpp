// Handlers for the approval limit and for proposals that wait for a second administrator.
#include <wallet/endpoints/handlers.hpp>

#include <wallet/api/features.hpp>
#include <wallet/approvals/approvals.hpp>
#include <wallet/payroll/handlers.hpp>

#include <ranges>

namespace otento::endpoints {
namespace {

struct NewLimit : Input {
    uint256 limit = amount("amount", api::AMOUNT_FIELD);
};

Outcome<api::Progress> post_approval_limit(Request& request, const NewLimit& in) {
    TRY(const auto submission, approvals::set_approval_limit(request.admin_context(), in.limit));
    return api::progress_of(submission);
}

struct Usage : approvals::LimitUsage {};
void describe(Output& out, const Usage& usage) {
    const auto remaining = usage.limit ? std::optional(usage.remaining()) : std::nullopt;
    out.type("LimitUsage").field("limit", api::BlankAmount{usage.limit}, "Empty if none is set");
    out.field("used", usage.used, "Your use in the last 24 hours");
    out.field("remaining", api::BlankAmount{remaining});
}

Outcome<Usage> get_approval_limit(Request& request) {
    TRY(const auto usage,
        approvals::read_limit_usage(request.database, request.caller().id, store::now_ms()));
    return Usage{usage};
}

struct ListedProposal : approvals::Proposal {
    Message description{};
    std::vector<std::string> recipients{};
};
void describe(Output& out, const ListedProposal& proposal) {
    const approvals::Action& action = proposal.action;
    out.type("Proposal").field("id", proposal.id).field("by", proposal.proposer_name);
    out.field("kind", action.kind,
              "mint, burn, grant, payroll, limit, schedule, raise, reversal, refund or leaver");
    out.field("to", proposal.receiver_name).field("toEmail", proposal.receiver_email);
    out.field("amount", action.amount).field("people", action.recipients);
    out.field("total", action.total()).field("atMs", proposal.created_ms);
    out.field("note", action.note, "A message, a reason, or the name of a payroll batch");
    out.field("mine", proposal.proposer_id == out.viewer.id);
    out.field("description", proposal.description, "What an approval does");
    out.field("recipients", proposal.recipients, "The first 200").field("details", action.details);
}

Outcome<std::vector<ListedProposal>> get_proposals(Request& request) {
    TRY(auto proposals, approvals::list_proposals(request.database));
    auto out = api::views_of<ListedProposal>(std::move(proposals));
    for (ListedProposal& one : out) {
        TRY(one.description, approvals::describe_action(request.admin_context(), one.action));
        TRY(const auto ids, approvals::proposal_recipients(request.database, one.id));
        for (const std::string& id : ids | std::views::take(payments::RECIPIENTS_MAX)) {
            TRY(one.recipients.emplace_back(), approvals::user_label(request.database, id));
        }
    }
    return out;
}

/// Returns the kind of proposal that a feature defines under this name, or null.
const api::ProposalKind* find_proposal_kind(std::string_view name) {
    for (const api::Feature& feature : api::features()) {
        for (const api::ProposalKind& kind : feature.proposal_kinds) {
            if (kind.name == name) {
                return &kind;
            }
        }
    }
    return nullptr;
}

using Approval = api::Sent<payments::Payment, api::Progress, payroll::PayrollBatch>;
Outcome<Approval> post_approval(Request& request, const ProposalId& in) {
    const auto carry_out =
        [&](const approvals::AuditRecord& record) -> Outcome<approvals::Submission> {
        if (const api::ProposalKind* kind = find_proposal_kind(record.action.kind)) {
            return kind->carry_out(request, record);
        }
        return Err(approvals::unknown_proposal_kind());
    };
    TRY(const auto submission,
        approvals::approve_proposal(request.admin_context(), in.id, carry_out));
    if (!submission.payroll_name.empty()) {
        TRY(const auto batch, payroll::start_paying(request, submission.payroll_name));
        return Approval(request.send(batch));
    }
    TRY(const std::string name, approvals::find_action_kind(request.database, in.id));
    const api::ProposalKind* const kind = find_proposal_kind(name);
    return Approval(
        (kind != nullptr ? kind->respond : api::respond_to_submission)(request, submission));
}

Outcome<api::Nothing> post_withdrawal(Request& request, const ProposalId& in) {
    TRY_VOID(approvals::withdraw_proposal(request.admin_context(), in.id));
    return api::Nothing{};
}

}  // namespace

void add_approval_routes(api::Routes& routes) {
    routes.post("/api/admin/limit", Access::admin, "setLimit", post_approval_limit,
                "Set the most that one administrator may create or remove alone within 24 hours",
                {.details = "An increase becomes a proposal."});
    routes.get("/api/admin/usage", Access::admin, "limitUsage", get_approval_limit,
               "Get the approval limit and your use of it");
    routes.get("/api/admin/proposals", Access::admin, "proposals", get_proposals,
               "List the proposals that await a second administrator, oldest first");
    routes.post("/api/admin/approve", Access::admin, "approve", post_approval,
                "Approve and carry out another administrator's proposal",
                {.details = "A proposal of the kind leaver or raise becomes your own if it exceeds "
                            "your approval limit.",
                 .alias = {"/api/admin/agree", "agree"}});
    routes.post("/api/admin/withdraw", Access::admin, "withdraw", post_withdrawal,
                "Withdraw or decline a proposal without carrying it out");
}

}  // namespace otento::endpoints
