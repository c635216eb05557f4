#include <wallet/payroll/feature.hpp>

#include <wallet/coin/coin.hpp>
#include <wallet/payroll/handlers.hpp>
#include <wallet/payroll/payroll.hpp>
#include <wallet/payroll/payroll_key.hpp>
#include <wallet/payroll/payroll_queue.hpp>

namespace otento::payroll {
namespace {

Outcome<bool> run_payroll_job(api::Context& context, sql::Database& database) {
    return pay_queued_lines(database, context.signer(), context.coin,
                            context.settings.payroll_key_lines);
}

// The ledger decides, because a restored database may know nothing of the allowance.
Outcome<bool> revoke_unused_mint_allowance(api::Context& context, sql::Database& database) {
    if (context.outbox.status().behind) {
        return false;
    }
    TRY(const auto key, find_idle_payroll_key(database));
    if (!key) {
        return false;
    }
    TRY(const auto unused, context.call_coin({coin::mint_allowance(*key)}));
    if (!unused[0].is_zero()) {
        TRY_VOID(revoke_mint_allowance(database, context.signer(), context.coin));
    }
    return false;
}

Outcome<approvals::Submission> carry_out_payroll(api::Request& request,
                                                 const approvals::AuditRecord& record) {
    return start_approved_payroll(request.admin_context(), record);
}

}  // namespace

api::Feature feature() {
    api::Feature out{
        .jobs = {{.name = "payroll", .interval_ms = 100, .run = run_payroll_job},
                 {.name = "mint allowance",
                  .interval_ms = 2'000,
                  .run = revoke_unused_mint_allowance,
                  .is_periodic = true}},
        .proposal_kinds = {{.name = approvals::PAYROLL_ACTION, .carry_out = carry_out_payroll}}};
    add_payroll_routes(out.routes);
    return out;
}

}  // namespace otento::payroll
