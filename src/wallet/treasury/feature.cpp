#include <wallet/treasury/feature.hpp>

#include <wallet/approvals/approvals.hpp>
#include <wallet/treasury/error_codes.hpp>
#include <wallet/treasury/grants.hpp>
#include <wallet/treasury/handlers.hpp>
#include <wallet/treasury/leavers.hpp>

namespace otento::treasury {
namespace {

Outcome<Submission> carry_out_leaver(api::Request& request, const approvals::AuditRecord& record) {
    TRY_VOID(require_current_index(request.context, request.database));
    return approve_leaver_burn(request.admin_context(), record);
}

}  // namespace

api::Feature feature() {
    api::Feature out{
        .errors = {{ALREADY_REVERSED, 409}, {REVERSAL_NOT_POSSIBLE, 409}, {PROPOSAL_OBSOLETE, 409}},
        .proposal_kinds = {{.name = LEAVER_ACTION, .carry_out = carry_out_leaver}}};
    approvals::on_admin_payment.add(cancel_queued_grants);
    add_allowance_handlers(out);
    add_reversal_handlers(out);
    add_treasury_jobs(out);
    return out;
}

}  // namespace otento::treasury
