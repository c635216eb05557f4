#include <wallet/payments/admin.hpp>

#include <wallet/payments/approvals.hpp>
#include <wallet/payments/audit_log.hpp>

#include <fmt/format.h>

#include <algorithm>

namespace otento::payments {
namespace {

/// Returns the IDs of all active users in order of creation. New users sort last, so a retried
/// request to set everyone's bonus allowance splits the users into the same transactions.
Outcome<std::vector<std::string>> active_user_ids(sql::Database& database) {
    TRY(const auto rows,
        database.run("SELECT id FROM people WHERE active = 1 AND id <> $1 ORDER BY created_ms, id",
                     {std::string(TREASURY_ID)}));
    std::vector<std::string> out;
    for (const sql::Row& row : rows) {
        out.push_back(row.text(0));
    }
    return out;
}

/// Creates a payment for each request, in separate transactions. Stops at the first error.
Outcome<Submission> submit_all(const AdminContext& context,
                               const std::vector<PaymentRequest>& requests) {
    Submission out;
    for (const PaymentRequest& request : requests) {
        TRY(const Payment payment, create_payment(context.database, context.signer, context.coin,
                                                  context.admin, request, uint256{}));
        out.payment_ids.push_back(payment.id);
    }
    return out;
}

/// Records an attempted contract operation in the audit log, whether or not it later succeeds.
Outcome<void> record_attempt(const AdminContext& context, Kind kind, const std::string& user_id,
                             std::string_view amount_text) {
    return record_audit_event(context.database, context.admin,
                              fmt::format("{} {} {}", to_string(kind), user_id, amount_text));
}

}  // namespace

Outcome<User> change_user(const AdminContext& context, const std::string& id,
                          const UserUpdate& change) {
    TRY(User user, update_user(context.database, id, change));
    TRY_VOID(record_audit_event(
        context.database, context.admin,
        fmt::format("{}: role {}, active {}", user.id, to_string(user.role), user.active)));
    return user;
}

Outcome<Submission> change_supply(const AdminContext& context, Kind kind,
                                  const std::string& user_id, std::string_view amount_text) {
    ASSERT(kind == Kind::mint || kind == Kind::burn);
    TRY_VOID(record_attempt(context, kind, user_id, amount_text));
    TRY(const uint256 amount, parse_coin_amount(context.coin, amount_text));
    TRY(const bool within_limit, is_within_approval_limit(context.database, amount));
    if (!within_limit) {
        return propose(context, kind, user_id, amount);
    }
    const PaymentRequest request{.kind = kind,
                                 .users = {user_id},
                                 .amount = amount,
                                 .idempotency_key = context.idempotency_key};
    return submit_all(context, {request});
}

Outcome<Submission> control_coin(const AdminContext& context, Kind kind) {
    ASSERT(kind == Kind::period || kind == Kind::pause || kind == Kind::resume);
    TRY_VOID(record_attempt(context, kind, {}, {}));
    const PaymentRequest request{.kind = kind, .idempotency_key = context.idempotency_key};
    return submit_all(context, {request});
}

Outcome<Submission> grant_allowances(const AdminContext& context,
                                     const std::optional<std::vector<std::string>>& user_ids,
                                     std::string_view amount_text) {
    TRY(const uint256 amount, parse_coin_amount(context.coin, amount_text));
    if (context.idempotency_key.empty()) {
        return Err(
            Error(IDEMPOTENCY_KEY_REQUIRED, "granting allowances needs an Idempotency-Key header"));
    }
    std::vector<std::string> users = user_ids.value_or(std::vector<std::string>{});
    if (!user_ids) {
        TRY(users, active_user_ids(context.database));
    }
    if (users.empty()) {
        return Err(
            Error(INVALID_REQUEST, "the list of users who receive a bonus allowance is empty"));
    }
    TRY_VOID(record_audit_event(context.database, context.admin,
                                fmt::format("grant {} to {} people", amount_text, users.size())));
    std::vector<PaymentRequest> batches;
    for (auto first = users.begin(); first != users.end();) {
        const auto end = first + std::min<ptrdiff_t>(users.end() - first, RECIPIENTS_MAX);
        // Each batch's key includes its first user, so a retry repeats no batch.
        batches.push_back(
            {.kind = Kind::grant,
             .users = {first, end},
             .amount = amount,
             .idempotency_key = fmt::format("{} {}", context.idempotency_key, *first)});
        first = end;
    }
    return submit_all(context, batches);
}

}  // namespace otento::payments
