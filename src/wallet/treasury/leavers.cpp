#include <wallet/treasury/leavers.hpp>

#include <common/base/hex.hpp>
#include <wallet/accounts/user_changes.hpp>
#include <wallet/coin/abi.hpp>
#include <wallet/payments/contract_calls.hpp>
#include <wallet/treasury/error_codes.hpp>
#include <wallet/treasury/indirect_actions.hpp>
#include <wallet/users/company.hpp>

#include <fmt/format.h>

#include <algorithm>

namespace otento::treasury {
namespace {

using payments::Payment;

constexpr int64_t LEAVERS_PER_RUN = 10;
/// The time after which a leaver who has a pending payment is checked again.
constexpr uint64_t LEAVER_POLL_MS = 500;
/// The wait after a failed burn. It doubles with each attempt, up to the maximum.
constexpr uint64_t LEAVER_RETRY_MS = 1'000;
constexpr int64_t LEAVER_RETRY_DOUBLINGS_MAX = 12;
constexpr uint64_t LEAVER_WAIT_MAX_MS = LEAVER_RETRY_MS << LEAVER_RETRY_DOUBLINGS_MAX;

// A time beyond $2 shows that the clock was set back.
constexpr std::string_view SELECT_DUE_LEAVERS = R"(
    SELECT person, at_ms, attempts, payment FROM leavers WHERE due_ms <= $1
    UNION ALL SELECT person, at_ms, attempts, payment FROM leavers WHERE due_ms > $2 LIMIT $3)";

constexpr std::string_view SELECT_RETURNED_LEAVERS = R"(
    SELECT q.id FROM proposals q CROSS JOIN people p
    WHERE q.kind = 'leaver' AND p.id = q.receiver AND (p.active + 0 = 1 OR p.merged_into || '' <> ''))";

constexpr std::string_view SELECT_PAYMENT_OF_LEAVER = R"(
    SELECT 1 FROM payments WHERE state = 'sending' AND (signer || '' = $1 OR receiver || '' = $1) LIMIT 1)";

/// A row of the table `leavers`.
struct Leaver {
    std::string user_id{};
    /// Identifies this departure of the user. The contract executes one burn for each key.
    std::string key{};
    int64_t attempts = 0;
    std::string payment_id{};
    uint64_t left_ms = 0;
};

std::vector<sql::Value> due_leaver_values(uint64_t now_ms) {
    return {static_cast<int64_t>(now_ms), static_cast<int64_t>(now_ms + 2 * LEAVER_WAIT_MAX_MS),
            LEAVERS_PER_RUN};
}

payments::PaymentRequest leaver_request(const Leaver& leaver, const uint256& amount) {
    return {.kind = payments::Kind::burn,
            .users = {leaver.user_id},
            .amount = amount,
            .idempotency_key = fmt::format("{}#{}", leaver.key, leaver.attempts + 1),
            .shared_by_admins = true};
}

/// Returns the amount that this departure burned before the database was restored, if it did.
Outcome<std::optional<uint256>> find_lost_burn(const AdminContext& context, const Leaver& leaver,
                                               const User& user) {
    TRY(const auto treasury, users::find_user(context.database, users::TREASURY_ID));
    const payments::ContractCall call{
        .sender = treasury.value_or(User{}).address,
        .data = payments::encode_contract_call(context.coin, context.admin,
                                               leaver_request(leaver, {}), {user.address}, "")};
    TRY(const auto lost, payments::find_lost_transactions(context.database, {&call, 1}));
    // The amount is the second argument, after a selector of four bytes.
    return lost[0] ? coin::word_at(BytesView(lost[0]->call.data).subspan(4), 1) : std::nullopt;
}

Outcome<approvals::Action> leaver_action(const AdminContext& context, const Leaver& leaver,
                                         const uint256& amount) {
    TRY(const std::string user, approvals::user_label(context.database, leaver.user_id));
    return approvals::Action{
        .kind = LEAVER_ACTION,
        .user_id = leaver.user_id,
        .amount = amount,
        .recipients = 1,
        .description =
            msg::burn_leaver_balance({.amount = with_symbol(context.coin, amount), .user = user}),
        .details = {{"key", leaver.key}, {"attempts", std::to_string(leaver.attempts)}}};
}

Outcome<void> forget_leaver(sql::Database& database, const Leaver& leaver) {
    TRY_VOID(database.run("DELETE FROM leavers WHERE person = $1", {leaver.user_id}));
    return {};
}

Outcome<void> postpone_leaver(const Services& services, const Leaver& leaver, uint64_t wait_ms) {
    TRY_VOID(services.database.run(
        "UPDATE leavers SET attempts = $2, payment = $3, due_ms = $4 WHERE person = $1",
        {leaver.user_id, leaver.attempts, leaver.payment_id,
         static_cast<int64_t>(services.now_ms + wait_ms)}));
    return {};
}

Outcome<void> retry_leaver(const Services& services, Leaver leaver) {
    leaver.payment_id.clear();
    return postpone_leaver(
        services, leaver, LEAVER_RETRY_MS << std::min(leaver.attempts, LEAVER_RETRY_DOUBLINGS_MAX));
}

/// Creates the burn, and records it or the signer's rejection in the audit log.
Outcome<void> burn_for_leaver(const Services& services, Leaver leaver,
                              approvals::AuditRecord record) {
    const AdminContext context = services.as_wallet();
    const payments::PaymentRequest request = leaver_request(leaver, record.action.amount);
    const auto created = payments::create_treasury_payments(
        services.database, services.signer, services.coin, context.admin, {&request, 1});
    if (!created && created.error().code == DATABASE_ERROR) {
        return Err(created.error());
    }
    ++leaver.attempts;
    leaver.payment_id = created ? created->front().id : "";
    const approvals::AdminOperation operation{
        .amount = request.amount,
        .payment_id = leaver.payment_id,
        .failure = created ? Message() : created.error().text};
    record.operations = {&operation, 1};
    TRY_VOID(approvals::record_action(context, record));
    return created ? postpone_leaver(services, leaver, LEAVER_POLL_MS)
                   : retry_leaver(services, leaver);
}

Outcome<void> settle_leaver(const Services& services, const Leaver& leaver,
                            const users::Company& company) {
    sql::Database& database = services.database;
    const AdminContext context = services.as_wallet();
    TRY(const auto user, users::find_user(database, leaver.user_id));
    if (company.leaver_balance != "burn" || !user || user->active || !user->merged_into.empty()) {
        return forget_leaver(database, leaver);
    }
    const uint64_t grace_ms = company.leaver_grace_days * 86'400'000;
    const uint64_t absent_ms = services.now_ms - std::min(services.now_ms, leaver.left_ms);
    TRY(const auto successor, accounts::find_conflict(database, user->id));
    if (leaver.attempts == 0 && (absent_ms < grace_ms || successor)) {
        return postpone_leaver(
            services, leaver,
            successor ? LEAVER_WAIT_MAX_MS : std::min(grace_ms - absent_ms, LEAVER_WAIT_MAX_MS));
    }
    TRY(const auto pending, database.run(SELECT_PAYMENT_OF_LEAVER, {user->id}));
    if (!pending.empty()) {
        return postpone_leaver(services, leaver, LEAVER_POLL_MS);
    }
    TRY(const auto earlier, payments::find_payment(database, leaver.payment_id));
    if (earlier) {
        return earlier->state == Payment::State::done ? forget_leaver(database, leaver)
                                                      : retry_leaver(services, leaver);
    }
    TRY(const auto lost, find_lost_burn(context, leaver, *user));
    TRY(const uint256 balance, read_available(database, *user));
    if (!lost && balance.is_zero()) {
        return forget_leaver(database, leaver);
    }
    TRY(const approvals::Action action, leaver_action(context, leaver, lost.value_or(balance)));
    TRY(const approvals::LimitUsage usage, read_highest_usage(services));
    const auto clearance =
        lost ? approvals::Clearance::free : approvals::clear_supply_change(usage, balance);
    if (clearance == approvals::Clearance::proposal) {
        TRY_VOID(approvals::store_proposal(context, store::new_id(), action));
        return forget_leaver(database, leaver);
    }
    return burn_for_leaver(
        services, leaver,
        {.action = action, .counts_against_limit = clearance == approvals::Clearance::counted});
}

}  // namespace

Outcome<bool> has_leaver_work(const Services& services) {
    static const std::string QUERY = fmt::format("SELECT 1 WHERE EXISTS ({}) OR EXISTS ({})",
                                                 SELECT_DUE_LEAVERS, SELECT_RETURNED_LEAVERS);
    TRY(const auto rows, services.database.run(QUERY, due_leaver_values(services.now_ms)));
    return !rows.empty();
}

Outcome<Progress> settle_leavers(const Services& services) {
    sql::Database& database = services.database;
    return approvals::transact_as_admin(database, [&]() -> Outcome<Progress> {
        // Without this lock, a user could be enabled again while their coins are being burned.
        TRY_VOID(users::lock_users(database));
        TRY(const auto returned, database.run(SELECT_RETURNED_LEAVERS));
        for (const sql::Row& row : returned) {
            TRY_VOID(approvals::withdraw_proposal(services.as_wallet(), row.text()));
        }
        TRY(const users::Company company, users::read_company(database));
        TRY(const auto rows, database.run(SELECT_DUE_LEAVERS, due_leaver_values(services.now_ms)));
        for (const sql::Row& row : rows) {
            TRY_VOID(settle_leaver(
                services,
                {.user_id = row.text("person"),
                 .key = fmt::format("leaver {} {}", row.text("person"), row.number("at_ms")),
                 .attempts = row.number("attempts"),
                 .payment_id = row.text("payment"),
                 .left_ms = row.natural("at_ms")},
                company));
        }
        return Progress{.more = std::ssize(rows) == LEAVERS_PER_RUN};
    });
}

Outcome<Submission> approve_leaver_burn(const AdminContext& context,
                                        approvals::AuditRecord record) {
    sql::Database& database = context.database;
    const Leaver leaver{.user_id = record.action.user_id,
                        .key = record.action.details["key"],
                        .attempts = static_cast<int64_t>(
                            approvals::stored_amount(record.action.details["attempts"]).limbs[0])};
    TRY(const auto user, users::find_user(database, leaver.user_id));
    if (!user || user->active || !user->merged_into.empty()) {
        return fail(PROPOSAL_OBSOLETE, msg::leaver_returned());
    }
    TRY(const auto lost, find_lost_burn(context, leaver, *user));
    TRY(const uint256 balance, read_available(database, *user));
    const uint256 amount = lost.value_or(std::min(balance, record.action.amount));
    if (amount.is_zero()) {
        return fail(PROPOSAL_OBSOLETE, msg::leaver_without_coins());
    }
    TRY(record.action, leaver_action(context, leaver, amount));
    if (!lost) {
        TRY(const auto proposed, charge_approver(context, record));
        if (proposed) {
            return *proposed;
        }
    }
    const payments::PaymentRequest request = leaver_request(leaver, amount);
    TRY(const auto created,
        payments::create_treasury_payments(database, context.signer, context.coin, context.admin,
                                           {&request, 1}));
    const approvals::AdminOperation operation{.amount = amount, .payment_id = created[0].id};
    record.operations = {&operation, 1};
    TRY_VOID(approvals::record_action(context, record));
    return Submission{.payment_ids = {created[0].id}};
}

}  // namespace otento::treasury
