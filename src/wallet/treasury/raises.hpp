// Counts against the approval limit what scheduled allowances rise by when users join or change
// department. All functions need the lock of payments::lock_admin_operations().
#pragma once

#include <wallet/payments/proposals.hpp>
#include <wallet/treasury/schedule.hpp>

#include <set>
#include <span>

namespace otento::treasury {

/// The kind of such a raise in the audit log and in proposals.
inline constexpr const char* RAISE_ACTION = "raise";
/// An SQL expression that is 1 if propose_raises() has something to do, and NULL otherwise.
inline constexpr std::string_view HAS_UNPROPOSED_RAISES =
    "(SELECT 1 FROM allowance_raises WHERE wanted <> '' AND proposal = '' LIMIT 1)";

/// A user's first allowance of a period.
struct FirstGrant {
    std::string user_id{};
    uint256 amount{};
    uint256 previous{};  ///< The user's last scheduled allowance, or 0.
};

/// Keeps users from changing until the transaction ends, if an approval limit is set. Call it
/// before reading the allowances that the functions below are applied to.
[[nodiscard]] Outcome<void> lock_users_for_raises(sql::Database& database);

/// Counts the raises among these grants. If their sum exceeds what an administrator has left, it
/// returns the users whose grants must wait for an approval.
[[nodiscard]] Outcome<std::set<std::string>> count_raises(const Services& services,
                                                          std::span<const FirstGrant> grants);
/// Makes one proposal for all users who have begun to wait.
[[nodiscard]] Outcome<void> propose_raises(const Services& services);
/// Carries out a proposal of propose_raises(), which queues its users again.
[[nodiscard]] Outcome<Submission> approve_raises(const AdminContext& context,
                                                 payments::AuditRecord record);

/// Records that the schedule change `change_id` counts the allowances of the enabled users in
/// `scope`. A scope without a department and a user is the whole company.
[[nodiscard]] Outcome<void> cover_raises(sql::Database& database, const std::string& change_id,
                                         const Override& scope);
/// Exempts the users whom a schedule change covers and who have not changed since, because that
/// change is now in effect.
[[nodiscard]] Outcome<void> release_covered_raises(sql::Database& database,
                                                   const std::string& change_id);

}  // namespace otento::treasury
