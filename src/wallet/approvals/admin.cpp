#include <wallet/approvals/admin.hpp>

#include <wallet/approvals/approvals.hpp>
#include <wallet/payments/idempotency_key.hpp>
#include <wallet/users/user_text.hpp>

#include <fmt/format.h>

#include <algorithm>
#include <set>

namespace otento::approvals {
namespace {

using users::TREASURY_ID;

/// The same limit applies to the message of every payment.
constexpr size_t ADMIN_MESSAGE_CHARACTERS_MAX = 280;

/// Returns the IDs of all active users in order of creation. New users sort last, so a retried
/// request to set everyone's bonus allowance splits the users into the same transactions.
Outcome<std::vector<std::string>> active_user_ids(sql::Database& database) {
    TRY(const auto rows,
        database.run("SELECT id FROM people WHERE active = 1 AND id <> $1 ORDER BY created_ms, id",
                     {std::string(TREASURY_ID)}));
    std::vector<std::string> out;
    for (const sql::Row& row : rows) {
        out.push_back(row.text());
    }
    return out;
}

}  // namespace

Outcome<void> validate_message(std::string_view message) {
    if (users::character_count(message) > ADMIN_MESSAGE_CHARACTERS_MAX) {
        return fail(INVALID_REQUEST, msg::message_too_long({.max = ADMIN_MESSAGE_CHARACTERS_MAX}));
    }
    return {};
}

Outcome<Submission> change_supply(const AdminContext& context, Kind kind,
                                  const std::string& user_id, std::string_view amount_text,
                                  const std::string& message) {
    ASSERT(kind == Kind::mint || kind == Kind::burn);
    TRY(const uint256 amount, payments::parse_coin_amount(context.coin, amount_text));
    return submit_or_propose(context, kind, {.user_id = user_id, .amount = amount, .note = message},
                             {&user_id, 1}, user_id);
}

Outcome<Submission> control_coin(const AdminContext& context, Kind kind) {
    ASSERT(kind == Kind::period || kind == Kind::pause || kind == Kind::resume);
    return submit_or_propose(context, kind, {}, {}, {});
}

Outcome<Submission> grant_allowances(const AdminContext& context,
                                     const std::optional<std::vector<std::string>>& user_ids,
                                     std::string_view amount_text) {
    TRY(const uint256 amount, payments::parse_coin_amount(context.coin, amount_text));
    TRY_VOID(check_summable(amount));
    if (context.idempotency_key.empty()) {
        return fail(IDEMPOTENCY_KEY_REQUIRED, msg::allowance_needs_key());
    }
    TRY_VOID(payments::check_idempotency_key_size(context.idempotency_key));
    std::vector<std::string> users;
    if (user_ids) {
        std::set<std::string_view> seen;
        std::ranges::copy_if(*user_ids, std::back_inserter(users),
                             [&](const std::string& id) { return seen.insert(id).second; });
    } else {
        TRY(users, active_user_ids(context.database));
    }
    if (users.empty()) {
        return fail(INVALID_REQUEST, msg::allowance_without_users());
    }
    return submit_or_propose(context, Kind::grant, {.amount = amount}, users,
                             user_ids ? fmt::format("{}", fmt::join(users, " ")) : "");
}

}  // namespace otento::approvals
