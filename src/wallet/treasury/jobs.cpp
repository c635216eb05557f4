// The background jobs for allowances, reminders, reversals and leavers.
#include <wallet/treasury/handlers.hpp>

#include <wallet/approvals/admin_operations.hpp>
#include <wallet/coin/coin.hpp>
#include <wallet/treasury/leavers.hpp>
#include <wallet/treasury/reminders.hpp>
#include <wallet/treasury/renewal.hpp>
#include <wallet/treasury/reversals.hpp>

namespace otento::treasury {
namespace {

/// How long a job waits for a payment before it falls back to its interval.
constexpr uint64_t JOB_AWAIT_MS = 1'000;

/// Runs the jobs again as soon as a payment has finished.
void wake_jobs_after(api::Context& context, const std::string& payment_id) {
    context.defer(
        JOB_AWAIT_MS, [&context, payment_id](sql::Database& database, bool /*timed_out*/) {
            const auto payment = payments::find_payment(database, payment_id);
            if (payment && *payment && (*payment)->state == payments::Payment::State::sending) {
                return false;
            }
            context.wake_jobs();
            return true;
        });
}

/// Calls `ADVANCE` if `HAS_WORK` finds work and the index is current.
template <auto HAS_WORK, auto ADVANCE>
Outcome<bool> run_with_index(api::Context& context, sql::Database& database) {
    const Services services{.database = database,
                            .signer = context.signer(),
                            .coin = context.coin,
                            .now_ms = store::now_ms()};
    TRY(const bool has_work, HAS_WORK(services));
    if (!has_work || context.outbox.status().behind || !require_current_index(context, database)) {
        return false;
    }
    TRY(const Progress progress, ADVANCE(services));
    if (!progress.awaited.empty()) {
        wake_jobs_after(context, progress.awaited);
    }
    return progress.more;
}

/// Reads the allowances of a page from a node, and records its reminders.
Outcome<void> remind_page(api::Context& context, const ReminderPage& page) {
    std::vector<Bytes> calls;
    std::ranges::transform(page.addresses, std::back_inserter(calls), coin::bonus_allowance);
    TRY(const auto left, context.call_coin(calls));
    TRY(const auto lease, context.database_pool.acquire());
    return record_reminders(*lease, page, left);
}

Outcome<bool> run_reminders(api::Context& context, sql::Database& database) {
    if (context.outbox.status().behind) {
        return false;
    }
    TRY(auto claimed, claim_reminder_page(database, store::now_ms()));
    if (claimed) {
        // After a failure, the claim expires and a later run takes the page again.
        static_cast<void>(
            context.access.ledger_reads.try_post([&context, page = *std::move(claimed)] {
                if (remind_page(context, page)) {
                    context.wake_jobs();
                }
            }));
    }
    return false;
}

Outcome<bool> run_reversals(api::Context& /*context*/, sql::Database& database) {
    TRY_VOID(update_reversals(database));
    return false;
}

}  // namespace

Outcome<void> require_current_index(api::Context& context, sql::Database& database) {
    constexpr std::string_view SELECT = R"(
        SELECT value, (SELECT 1 FROM payments WHERE state = 'sending' AND replay > 0 LIMIT 1) AS replaying
        FROM marks WHERE name = $1)";
    const payments::IndexStatus index = context.outbox.status();
    TRY(const auto rows, database.run(SELECT, {std::string(store::NEXT_EVENT_BLOCK_KEY)}));
    // A stored position before the indexer's shows a restore that the indexer has not noticed yet.
    if (index.recovering || !index.verified || rows.empty() || rows[0].flag("replaying") ||
        rows[0].amount("value") <= uint256(index.indexed)) {
        return fail(CHAIN_UNAVAILABLE, msg::catching_up_retry());
    }
    return {};
}

void add_treasury_jobs(api::Feature& out) {
    out.jobs.push_back(
        {.name = "allowances", .run = run_with_index<has_allowance_work, advance_allowances>});
    out.jobs.push_back({.name = "allowance reminders", .interval_ms = 5'000, .run = run_reminders});
    out.jobs.push_back({.name = "reversals", .run = run_reversals});
    out.jobs.push_back({.name = "leavers", .run = run_with_index<has_leaver_work, settle_leavers>});
}

}  // namespace otento::treasury
