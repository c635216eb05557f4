#include <wallet/shop/feature.hpp>

#include <wallet/shop/error_codes.hpp>
#include <wallet/shop/handlers.hpp>
#include <wallet/shop/redemptions.hpp>

namespace otento::shop {
namespace {

Outcome<bool> run_redemption_job(api::Context& context, sql::Database& database) {
    TRY(const auto ids, find_finished_redemptions(database));
    TRY_VOID(settle_redemptions(services_for(context, database), ids));
    return !ids.empty();
}

Outcome<bool> run_restore_job(api::Context& context, sql::Database& database) {
    TRY(const auto ids, find_restored_redemptions(database));
    TRY_VOID(settle_redemptions(services_for(context, database), ids));
    return false;
}

Outcome<approvals::Submission> carry_out_refund(api::Request& request,
                                                const approvals::AuditRecord& record) {
    return approve_refund(request.admin_context(), record);
}

}  // namespace

api::Feature feature() {
    api::Feature out{.jobs = {{.name = REDEMPTION_JOB, .run = run_redemption_job},
                              {.name = RESTORE_JOB,
                               .interval_ms = 300'000,
                               .run = run_restore_job,
                               .is_periodic = true}},
                     .errors = {{REWARD_NOT_FOUND, 404},
                                {REWARD_SOLD_OUT, 409},
                                {REWARD_PRICE_CHANGED, 409},
                                {REDEMPTION_NOT_FOUND, 404},
                                {REDEMPTION_STATUS_CONFLICT, 409},
                                {PAYMENT_REQUEST_NOT_FOUND, 404},
                                {PAYMENT_REQUEST_PAID, 409},
                                {PAYMENT_REQUEST_CANCELED, 409},
                                {TOO_MANY_PAYMENT_REQUESTS, 409}},
                     .proposal_kinds = {{.name = REFUND_ACTION, .carry_out = carry_out_refund}}};
    add_reward_routes(out.routes);
    add_redemption_routes(out.routes);
    add_request_routes(out.routes);
    return out;
}

}  // namespace otento::shop
