// The approval limit: the most that one administrator may create or remove alone in a rolling day.
// The audit log is the record of what each administrator has used.
#pragma once

#include <wallet/approvals/admin_context.hpp>

#include <optional>

namespace otento::approvals {

/// The length of the rolling day.
inline constexpr uint64_t APPROVAL_WINDOW_MS = 24 * 3'600'000ULL;

/// Makes the administrator operations of all wallet instances wait until the current transaction
/// ends. A transaction must take this lock before any other.
[[nodiscard]] Outcome<void> lock_admin_operations(sql::Database& database);

/// Runs `work` in a transaction that holds the lock of lock_admin_operations().
template <typename Work>
auto transact_as_admin(sql::Database& database, const Work& work) -> decltype(work()) {
    return sql::transact(database, [&]() -> decltype(work()) {
        TRY_VOID(lock_admin_operations(database));
        return work();
    });
}

/// The approval limit and one administrator's use of it.
struct LimitUsage {
    std::optional<uint256> limit{};  ///< Has no value if no limit is set.
    /// The sum of what the administrator did alone in the last 24 hours while a limit was set.
    /// Failed transactions and approved proposals do not count.
    uint256 used{};

    /// Returns how much the administrator may still create or remove alone. A limit must be set.
    [[nodiscard]] uint256 remaining() const { return used < *limit ? *limit - used : uint256{}; }
};
/// Returns the limit and how much of it an administrator has used in the 24 hours before `at_ms`.
[[nodiscard]] Outcome<LimitUsage> read_limit_usage(sql::Database& database,
                                                   const std::string& admin_id, uint64_t at_ms);

/// How a change of the coin's supply may proceed.
enum class Clearance {
    free,      ///< No limit is set.
    counted,   ///< One administrator may make it, and it uses their limit.
    proposal,  ///< It needs a second administrator.
};
/// The gate for everything that creates, removes or takes coins on an administrator's authority.
[[nodiscard]] Clearance clear_supply_change(const LimitUsage& usage, const uint256& total) noexcept;
/// Applies that gate to the context's administrator now.
[[nodiscard]] Outcome<Clearance> clear_supply_change(const AdminContext& context,
                                                     const uint256& total);
/// Fails if an approval would do more than its proposal showed.
[[nodiscard]] Outcome<void> check_covered(const uint256& proposed, const uint256& actual);

/// Returns true if no approval limit is set or `amount` does not exceed it.
[[nodiscard]] Outcome<bool> is_within_approval_limit(sql::Database& database,
                                                     const uint256& amount);

/// Returns an error if an amount is so large that a sum of many such amounts could overflow.
[[nodiscard]] Outcome<void> check_summable(const uint256& amount);

}  // namespace otento::approvals
