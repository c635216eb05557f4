#include <wallet/accounts/merges.hpp>

#include <wallet/payments/payments.hpp>
#include <wallet/users/user_emails.hpp>
#include <wallet/users/user_search.hpp>
#include <wallet/users/user_text.hpp>

#include <fmt/format.h>

#include <algorithm>

namespace otento::accounts {
namespace {

using payments::PaymentRequest;
using store::now_ms;
using users::Role;

constexpr int64_t SWEEP_INTERVAL_MIN_MS = 500;
constexpr int64_t SWEEP_INTERVAL_MAX_MS = 600'000;
/// How often a sweep halves an amount that the signer's daily limit does not allow.
constexpr int SWEEP_HALVINGS_MAX = 10;

// The duplicate is $1, and the kept account is $2.
constexpr std::string_view MERGE_STATEMENTS[] = {
    "UPDATE people SET merged_into = $2 WHERE merged_into = $1 AND merged_into <> ''",
    "UPDATE people SET merged_into = $2, active = 0, role = 'user', role_source = 'wallet', "
    "group_role = 'user' WHERE "
    "id = $1",
    R"(UPDATE people SET employee_number = (SELECT employee_number FROM people WHERE id = $1)
       WHERE id = $2 AND employee_number = '')",
    R"(INSERT INTO user_emails(email, person, state)
       SELECT email, CAST($2 AS TEXT), 'former' FROM user_emails WHERE person = $1 AND state <> 'unverified'
       ON CONFLICT (email, person) DO UPDATE SET state = 'former'
       WHERE user_emails.state = 'unverified')",
};

// Tokens are not moved, because idempotency keys belong to an account: a program that repeated a
// request would pay again.
constexpr std::string_view DUPLICATE_CLEANUP[] = {
    "DELETE FROM user_emails WHERE person = $1",
    "DELETE FROM sessions WHERE person = $1",
    "DELETE FROM tokens WHERE person = $1",
    "DELETE FROM user_changes WHERE person = $1 OR target = $1",
    "DELETE FROM leavers WHERE person = $1",
};

constexpr std::string_view UPSERT_SWEEP = R"(
    INSERT INTO merge_sweeps(person, merged_ms, due_ms) VALUES ($1, $2, 0)
    ON CONFLICT (person) DO UPDATE SET merged_ms = excluded.merged_ms, due_ms = 0)";

constexpr std::string_view DUE_SWEEP = R"(, s.merged_ms
    FROM merge_sweeps s JOIN people p ON p.id = s.person
    WHERE s.due_ms <= $1 ORDER BY s.due_ms LIMIT 1)";

constexpr std::string_view COUNT_OWN_PAYMENTS = R"(
    SELECT count(*) AS payments, count(CASE WHEN state = 'sending' THEN 1 END) AS pending
           FROM payments WHERE person = $1)";

Outcome<void> sweep_duplicate(sql::Database& database, custody::Signer& signer, const Coin& coin,
                              const User& duplicate, const TransferableBalance& balance_of) {
    TRY(const auto counts, database.run(COUNT_OWN_PAYMENTS, {duplicate.id}));
    if (counts[0].flag("pending")) {
        return {};
    }
    TRY(const uint256 balance, balance_of(duplicate.address));
    // Wallet instances that sweep concurrently choose the same key, so only one of them pays.
    PaymentRequest request{
        .users = {duplicate.merged_into},
        .amount = balance,
        .note = "Balance of a merged account",
        .idempotency_key = fmt::format("merge sweep {}", counts[0].number("payments"))};
    for (int halvings = 0; !request.amount.is_zero(); ++halvings) {
        const auto payment =
            payments::create_payment(database, signer, coin, duplicate, request, balance);
        if (payment || payment.error().code == IDEMPOTENCY_KEY_REUSED) {
            break;
        }
        if (payment.error().code != SIGNING_POLICY_VIOLATION || halvings == SWEEP_HALVINGS_MAX) {
            return fail(payment.error().code,
                        msg::sweep_failed({.cause = payment.error().text, .id = duplicate.id}));
        }
        request.amount = request.amount / uint256(2);
    }
    return {};
}

}  // namespace

Outcome<void> check_merge(const Merge& merge) {
    const auto reject = [](const Message& reason) {
        return fail(MERGE_NOT_ALLOWED, msg::merge_not_allowed({.cause = reason}));
    };
    if (merge.duplicate.id == merge.kept.id) {
        return reject(msg::merge_same_account());
    }
    if (!merge.duplicate.merged_into.empty() || !merge.kept.merged_into.empty()) {
        return reject(msg::merge_already_merged());
    }
    if (!merge.kept.active) {
        return reject(msg::merge_kept_disabled());
    }
    if (merge.duplicate.role == Role::admin) {
        return reject(msg::merge_duplicate_is_admin());
    }
    return {};
}

Outcome<bool> is_proven_duplicate(sql::Database& database, const Merge& merge) {
    // The address of a disabled account may have passed to a successor.
    if (!merge.duplicate.active || !merge.duplicate.email_trusted || !merge.kept.email_trusted ||
        users::normalize_email(merge.duplicate.email) != users::normalize_email(merge.kept.email)) {
        return false;
    }
    TRY(const auto unconfirmed,
        database.run("SELECT 1 FROM people WHERE id IN ($1, $2) AND email_unconfirmed = 1",
                     {merge.duplicate.id, merge.kept.id}));
    if (!unconfirmed.empty()) {
        return false;
    }
    TRY(const bool is_unclaimed, users::is_unclaimed_import(database, merge.duplicate.id));
    return is_unclaimed ? Outcome<bool>(true) : users::is_unclaimed_import(database, merge.kept.id);
}

Outcome<void> apply_merge(sql::Database& database, const Merge& merge) {
    for (const std::string_view statement : MERGE_STATEMENTS) {
        TRY_VOID(database.run(statement, {merge.duplicate.id, merge.kept.id}));
    }
    for (const std::string_view statement : DUPLICATE_CLEANUP) {
        TRY_VOID(database.run(statement, {merge.duplicate.id}));
    }
    TRY_VOID(on_users_merged.run(database, merge));
    TRY_VOID(users::remove_search_terms(database, merge.duplicate));
    User kept = merge.kept;
    if (merge.duplicate.email_trusted && !kept.email_trusted) {
        kept.email = merge.duplicate.email;
        kept.email_trusted = true;
    }
    if (merge.duplicate.named_by_hr && !kept.named_by_hr) {
        kept.take_hr_name(merge.duplicate.name);
    }
    kept.department = kept.department.empty() ? merge.duplicate.department : kept.department;
    kept.reading = kept.reading.empty() ? merge.duplicate.reading : kept.reading;
    TRY_VOID(users::save_user_details(database, merge.kept, kept));
    return schedule_sweep(database, merge.duplicate.id);
}

Outcome<void> schedule_sweep(sql::Database& database, const std::string& duplicate_id) {
    TRY_VOID(database.run(UPSERT_SWEEP, {duplicate_id, static_cast<int64_t>(now_ms())}));
    return {};
}

Outcome<bool> sweep_merged_accounts(sql::Database& database, custody::Signer& signer,
                                    const Coin& coin, const TransferableBalance& balance_of) {
    const auto now = static_cast<int64_t>(now_ms());
    TRY(const auto rows, database.run(users::select_users(DUE_SWEEP), {now}));
    if (rows.empty()) {
        return false;
    }
    const User duplicate = users::user_from_row(rows[0]);
    const int64_t interval_ms = std::clamp((now - rows[0].number("merged_ms")) / 4,
                                           SWEEP_INTERVAL_MIN_MS, SWEEP_INTERVAL_MAX_MS);
    TRY_VOID(database.run("UPDATE merge_sweeps SET due_ms = $2 WHERE person = $1",
                          {duplicate.id, now + interval_ms}));
    TRY_VOID(sweep_duplicate(database, signer, coin, duplicate, balance_of));
    return true;
}

}  // namespace otento::accounts
