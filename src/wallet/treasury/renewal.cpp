#include <wallet/treasury/renewal.hpp>

#include <wallet/approvals/approval_limit.hpp>
#include <wallet/approvals/audit_log.hpp>
#include <wallet/treasury/grants.hpp>
#include <wallet/treasury/raises.hpp>
#include <wallet/treasury/recovery.hpp>

#include <fmt/format.h>

namespace otento::treasury {
namespace {

using payments::Payment;

/// The schedule and the work that is open.
struct AllowanceState {
    Schedule schedule{};
    bool has_lost_calls = false;
    bool has_queue = false;
    bool has_retries = false;
    bool has_batches = false;
    bool has_outdated_raises = false;
    std::string renewal_state{};  ///< The state of the payment that started the period.
};

Outcome<AllowanceState> read_allowance_state(const Services& services) {
    static const std::string OTHERS = fmt::format(
        R"(CASE WHEN {} THEN 1 END AS lost,
           (SELECT min(waiting) + 1 FROM allowance_queue) AS first_waiting,
           (SELECT max(waiting) FROM allowance_queue) AS last_waiting,
           (SELECT 1 FROM allowance_batches LIMIT 1) AS batches,
           (SELECT state FROM payments WHERE id = s.payment) AS renewal_state, {} AS outdated)",
        HAS_LOST_CALLS, HAS_OUTDATED_RAISES);
    TRY(const sql::Row row, read_schedule_row(services.database, OTHERS));
    return AllowanceState{.schedule = schedule_from_row(row, services.now_ms),
                          .has_lost_calls = row.flag("lost"),
                          .has_queue = row.number("first_waiting") == 1,
                          .has_retries = row.number("last_waiting") == 2,
                          .has_batches = row.flag("batches"),
                          .has_outdated_raises = row.flag("outdated"),
                          .renewal_state = row.text("renewal_state")};
}

/// Returns true if a payment that sets allowances or starts a period is pending.
Outcome<bool> has_pending_calls(sql::Database& database) {
    TRY(const auto rows, database.run("SELECT 1 FROM payments WHERE state = 'sending' AND "
                                      "signer = 'office' AND kind IN ('grant', 'period') LIMIT 1"));
    return !rows.empty();
}

/// Starts the next period on the ledger, which expires all allowances, and queues all users.
Outcome<Progress> renew(const Services& services, Schedule& schedule) {
    const Period period = schedule.next_period(services.now_ms);
    const std::string label =
        fmt::format("{} {} {}", RENEWAL_LABEL, period.first_day, period.renewal_day);
    const payments::PaymentRequest request{
        .kind = payments::Kind::period,
        .category = label,
        .idempotency_key = fmt::format("{} {}", label, schedule.renewals)};
    const AdminContext context = services.as_wallet();
    const auto created = payments::create_treasury_payments(
        services.database, services.signer, services.coin, context.admin, {&request, 1});
    if (!created) {
        if (created.error().code == DATABASE_ERROR) {
            return Err(created.error());
        }
        schedule.failure = created.error().text;
        schedule.retry_ms = services.now_ms + ALLOWANCE_RETRY_MS;
        return Progress{};
    }
    schedule.set_period(period);
    schedule.renewed_ms = services.now_ms;
    schedule.payment = created->front().id;
    ++schedule.renewals;
    TRY_VOID(queue_all_users(services.database));
    const approvals::AdminOperation operation{.payment_id = schedule.payment};
    TRY_VOID(approvals::record_action(
        context, {.action = {.kind = RENEWAL_ACTION, .description = msg::renew_allowances()},
                  .operations = {&operation, 1}}));
    return Progress{.awaited = schedule.payment};
}

/// Makes a period whose start the contract has rejected due again.
Outcome<void> undo_renewal(const Services& services, Schedule& schedule) {
    TRY(const auto payment, payments::find_payment(services.database, schedule.payment));
    schedule.failure = payment.value_or(Payment{}).failure;
    schedule.retry_ms = services.now_ms + ALLOWANCE_RETRY_MS;
    schedule.period.renewal_day = schedule.period.first_day;
    schedule.renews_ms = 0;
    schedule.payment.clear();
    return {};
}

// A payment that lost its nonce is signed again and can then follow later ones. A step therefore
// waits for the payments whose order matters, and does not rely on their nonces.
Outcome<Progress> take_allowance_step(const Services& services, AllowanceState& state) {
    Schedule& schedule = state.schedule;
    if (state.has_lost_calls) {
        // A pending payment may yet turn out to be one of the lost transactions.
        TRY(const bool must_wait, has_pending_calls(services.database));
        if (!must_wait) {
            TRY_VOID(recover_allowances(services, schedule));
        }
        return Progress{.more = !must_wait};
    }
    if (state.renewal_state == to_string(Payment::State::sending)) {
        return Progress{};
    }
    if (state.renewal_state == to_string(Payment::State::failed)) {
        TRY_VOID(undo_renewal(services, schedule));
        return Progress{};
    }
    TRY(const bool finished, finish_batches(services, schedule));
    const bool may_retry = is_over(schedule.retry_ms, ALLOWANCE_RETRY_MS, services.now_ms);
    if (schedule.is_due(services.now_ms) && may_retry) {
        TRY(const bool must_wait, has_pending_calls(services.database));
        return must_wait || finished ? Progress{.more = finished} : renew(services, schedule);
    }
    if (state.has_retries && may_retry) {
        TRY_VOID(services.database.run("UPDATE allowance_queue SET waiting = 0 WHERE waiting = 2"));
        return Progress{.more = true};
    }
    if (state.has_queue) {
        return work_off_queue(services, schedule);
    }
    if (state.has_outdated_raises) {
        TRY_VOID(update_raise_proposals(services));
    }
    if (!state.has_retries && !state.has_batches && !schedule.is_due(services.now_ms)) {
        schedule.failure = {};
    }
    return Progress{.more = finished};
}

}  // namespace

Outcome<bool> has_allowance_work(const Services& services) {
    TRY(const AllowanceState state, read_allowance_state(services));
    const Schedule& schedule = state.schedule;
    const bool is_open =
        schedule.is_due(services.now_ms) || state.has_retries || !schedule.failure.empty();
    return state.has_lost_calls || state.has_queue || state.has_batches || schedule.zone_changed ||
           state.has_outdated_raises || state.renewal_state == to_string(Payment::State::failed) ||
           (is_open && is_over(schedule.retry_ms, ALLOWANCE_RETRY_MS, services.now_ms));
}

Outcome<Progress> advance_allowances(const Services& services) {
    return approvals::transact_as_admin(services.database, [&]() -> Outcome<Progress> {
        TRY(AllowanceState state, read_allowance_state(services));
        TRY(Progress out, take_allowance_step(services, state));
        TRY_VOID(write_schedule(services.database, state.schedule));
        return out;
    });
}

}  // namespace otento::treasury
