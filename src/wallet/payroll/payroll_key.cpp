#include <wallet/payroll/payroll_key.hpp>

#include <common/base/hex.hpp>
#include <wallet/approvals/approval_limit.hpp>
#include <wallet/approvals/audit_log.hpp>
#include <wallet/money/amount.hpp>

#include <fmt/format.h>

namespace otento::payroll {
namespace {

using payments::Kind;
using payments::Payment;
using payments::PaymentRequest;
using store::now_ms;
using users::Role;
using users::TREASURY_ID;
using users::User;

/// The value of payroll_runs.allowance for a run that the treasury signs.
constexpr const char* NO_ALLOWANCE = "none";
constexpr uint64_t REVOCATION_RETRY_MS = 60'000;

/// The account is disabled, so that no list or count of users includes it.
constexpr std::string_view INSERT_PAYROLL_ACCOUNT = R"(
    INSERT INTO people(id, issuer, subject, name, email, role, active, address, sealed_key, nonce,
                       created_ms)
    VALUES ('payroll', 'office', 'payroll', 'Payroll key', '', 'user', 0, $1, $2, 0, $3)
    ON CONFLICT DO NOTHING)";

constexpr std::string_view SELECT_RUN_ALLOWANCE = R"(
    SELECT r.allowance, p.state FROM payroll_runs r LEFT JOIN payments p ON p.id = r.allowance
    WHERE r.event = $1)";

constexpr std::string_view COUNT_LINES_FOR_PAYROLL_KEY = R"(
    SELECT count(*) FROM admin_operations
    WHERE state <> 'created' AND state = 'queued' AND event = $1
      AND EXISTS (SELECT 1 FROM people WHERE id = 'payroll'))";

// A new allowance replaces the current one, so it also covers what earlier runs have left to pay.
constexpr std::string_view SELECT_UNPAID_AMOUNTS = R"(
    SELECT o.amount, count(*) AS lines FROM admin_operations o JOIN payroll_runs r ON r.event = o.event
    WHERE o.state <> 'created' AND o.state = 'queued'
      AND (r.event = $1 OR r.allowance NOT IN ('', 'none'))
    GROUP BY o.amount
    UNION ALL
    SELECT amount, count(*) AS lines FROM payments WHERE state = 'sending' AND signer = 'payroll'
    GROUP BY amount)";

constexpr std::string_view SELECT_IDLE_PAYROLL_KEY = R"(
    SELECT address, nonce FROM people WHERE id = 'payroll'
      AND NOT EXISTS (SELECT 1 FROM payroll_runs r WHERE r.allowance NOT IN ('', 'none') AND 1 = (
          SELECT 1 FROM admin_operations
          WHERE state <> 'created' AND state = 'queued' AND event = r.event LIMIT 1))
      AND NOT EXISTS (SELECT 1 FROM payments WHERE state = 'sending' AND signer = 'payroll')
      AND NOT EXISTS (SELECT 1 FROM payments WHERE state = 'sending' AND signer = 'office'
                                               AND kind = 'mint_allowance'))";

Outcome<Payment> set_mint_allowance(sql::Database& database, custody::Signer& signer,
                                    const Coin& coin, const uint256& amount,
                                    const std::string& id) {
    const User treasury{.id = TREASURY_ID, .role = Role::admin};
    const PaymentRequest request{.kind = Kind::mint_allowance,
                                 .users = {users::PAYROLL_KEY_ID},
                                 .amount = amount,
                                 .idempotency_key = "mint allowance " + id};
    TRY(const auto earlier, payments::find_by_idempotency_key(database, treasury, request));
    TRY(Payment payment, payments::create_payment(database, signer, coin, treasury, request, {}));
    if (!earlier) {
        TRY_VOID(approvals::record_audit_event(
            database, treasury,
            msg::set_mint_allowance({.amount = payments::with_symbol(coin, amount)})));
    }
    return payment;
}

/// Creates the allowance for a run if it should have one. Returns the payment's ID or NO_ALLOWANCE.
Outcome<std::string> create_run_allowance(sql::Database& database, custody::Signer& signer,
                                          const Coin& coin, const std::string& event_id,
                                          uint32_t lines_min) {
    TRY(const auto lines, database.run(COUNT_LINES_FOR_PAYROLL_KEY, {event_id}));
    if (lines_min == 0 || lines[0].number() < lines_min) {
        return std::string(NO_ALLOWANCE);
    }
    TRY(const auto amounts, database.run(SELECT_UNPAID_AMOUNTS, {event_id}));
    uint256 total;
    for (const sql::Row& row : amounts) {
        total = total + row.amount("amount") * uint256(row.natural("lines"));
    }
    const auto payment = set_mint_allowance(database, signer, coin, total, event_id);
    if (!payment && payment.error().code != SIGNING_POLICY_VIOLATION) {
        return Err(payment.error());
    }
    return payment ? payment->id : std::string(NO_ALLOWANCE);
}

}  // namespace

Outcome<void> create_payroll_account(sql::Database& database, custody::Signer& signer) {
    TRY(const users::AccountKey account, users::create_account_key(signer, users::PAYROLL_KEY_ID));
    TRY_VOID(database.run(
        INSERT_PAYROLL_ACCOUNT,
        {to_hex0x(account.key.address), account.key.stored_key, static_cast<int64_t>(now_ms())}));
    return {};
}

Outcome<LineSigner> choose_line_signer(sql::Database& database, custody::Signer& signer,
                                       const Coin& coin, const std::string& event_id,
                                       uint32_t lines_min) {
    TRY(auto run, database.run(SELECT_RUN_ALLOWANCE, {event_id}));
    // Switching the payroll key off also affects a run that has begun.
    if (run[0].text("allowance").empty() ||
        (lines_min == 0 && run[0].text("allowance") != NO_ALLOWANCE)) {
        TRY(const std::string allowance,
            create_run_allowance(database, signer, coin, event_id, lines_min));
        TRY_VOID(database.run("UPDATE payroll_runs SET allowance = $2 WHERE event = $1",
                              {event_id, allowance}));
        TRY(run, database.run(SELECT_RUN_ALLOWANCE, {event_id}));
    }
    const std::string state = run[0].text("state");
    if (state == to_string(Payment::State::sending)) {
        return LineSigner::undecided;
    }
    return state == to_string(Payment::State::done) ? LineSigner::payroll_key
                                                    : LineSigner::treasury;
}

Outcome<std::optional<Address>> find_idle_payroll_key(sql::Database& database) {
    TRY(const auto rows, database.run(SELECT_IDLE_PAYROLL_KEY));
    return rows.empty() ? std::optional<Address>{} : rows[0].address("address");
}

Outcome<void> revoke_mint_allowance(sql::Database& database, custody::Signer& signer,
                                    const Coin& coin) {
    return approvals::transact_as_admin(database, [&]() -> Outcome<void> {
        TRY(const auto idle, database.run(SELECT_IDLE_PAYROLL_KEY));
        if (!idle.empty()) {
            // The key's nonce distinguishes the payrolls of one minute.
            const std::string id = fmt::format("revocation {} {}", now_ms() / REVOCATION_RETRY_MS,
                                               idle[0].number("nonce"));
            TRY_VOID(set_mint_allowance(database, signer, coin, {}, id));
        }
        return {};
    });
}

}  // namespace otento::payroll
