#include <wallet/approvals/approval_limit.hpp>

#include <wallet/approvals/audit_log.hpp>

#include <algorithm>

namespace otento::approvals {
namespace {

using store::now_ms;

/// The contract stores an allowance in 192 bits.
constexpr unsigned SUMMABLE_BITS = 192;

// An administrator's use includes that of accounts that were merged into theirs. It also includes
// what the wallet did by itself, because any administrator may have caused that.
constexpr std::string_view SELECT_COUNTED_ACTIONS = R"(
    SELECT d.id, d.action, d.amount, d.recipients FROM deeds d JOIN people p ON p.id = d.person
    WHERE d.at_ms > $2 AND d.counted = 1
      AND (p.id = $1 OR p.merged_into = $1 OR p.id = 'office'))";

Outcome<std::optional<uint256>> read_approval_limit(sql::Database& database) {
    TRY(const std::string text, store::read_metadata(database, store::APPROVAL_LIMIT_KEY));
    return text.empty() ? std::nullopt : std::optional(stored_amount(text));
}

}  // namespace

Outcome<void> lock_admin_operations(sql::Database& database) {
    TRY_VOID(database.run("UPDATE marks SET value = value WHERE name = 'admin lock'"));
    return {};
}

Outcome<LimitUsage> read_limit_usage(sql::Database& database, const std::string& admin_id,
                                     uint64_t at_ms) {
    LimitUsage out;
    TRY(out.limit, read_approval_limit(database));
    if (!out.limit) {
        return out;
    }
    const uint64_t since_ms = at_ms - APPROVAL_WINDOW_MS;
    TRY(const auto rows,
        database.run(SELECT_COUNTED_ACTIONS, {admin_id, static_cast<int64_t>(since_ms)}));
    TRY(auto unconfirmed, unconfirmed_operations(database, since_ms));
    for (const sql::Row& row : rows) {
        const Action action{.kind = row.text("action"),
                            .amount = row.amount("amount"),
                            .recipients = row.natural("recipients")};
        const uint256 total = action.total();
        out.used = out.used + (total - std::min(total, unconfirmed[row.text("id")].failed_amount));
    }
    return out;
}

Clearance clear_supply_change(const LimitUsage& usage, const uint256& total) noexcept {
    return !usage.limit                 ? Clearance::free
           : total <= usage.remaining() ? Clearance::counted
                                        : Clearance::proposal;
}

Outcome<Clearance> clear_supply_change(const AdminContext& context, const uint256& total) {
    TRY(const LimitUsage usage, read_limit_usage(context.database, context.admin.id, now_ms()));
    return clear_supply_change(usage, total);
}

Outcome<void> check_covered(const uint256& proposed, const uint256& actual) {
    if (actual > proposed) {
        return fail(PROPOSAL_GROWN, msg::proposal_grown());
    }
    return {};
}

Outcome<bool> is_within_approval_limit(sql::Database& database, const uint256& amount) {
    TRY(const auto limit, read_approval_limit(database));
    return !limit || amount <= *limit;
}

Outcome<void> check_summable(const uint256& amount) {
    if (!(amount >> SUMMABLE_BITS).is_zero()) {
        return fail(INVALID_AMOUNT, msg::total_too_large());
    }
    return {};
}

}  // namespace otento::approvals
