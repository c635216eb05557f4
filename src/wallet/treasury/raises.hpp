// Counts against the approval limit what scheduled allowances rise by when users join or change
// department. All functions need the lock of approvals::lock_admin_operations().
#pragma once

#include <wallet/approvals/proposals.hpp>
#include <wallet/treasury/schedule.hpp>

#include <set>
#include <span>

namespace otento::treasury {

/// The kind of such a raise in the audit log and in proposals.
inline constexpr const char* RAISE_ACTION = "raise";
/// An SQL expression that is 1 if update_raise_proposals() has something to do, and NULL otherwise.
inline constexpr std::string_view HAS_OUTDATED_RAISES = R"(coalesce(
    (SELECT 1 FROM allowance_raises WHERE wanted <> '' AND proposal = '' LIMIT 1),
    (SELECT 1 FROM proposals q WHERE q.kind = 'raise' AND NOT EXISTS (
        SELECT 1 FROM allowance_raises r WHERE r.wanted <> '' AND r.proposal = q.id) LIMIT 1)))";

/// A user's first allowance of a period.
struct FirstGrant {
    std::string user_id{};
    uint256 amount{};
    uint256 previous{};  ///< The user's last scheduled allowance, or 0 if it was removed.
};

/// Keeps users from changing until the transaction ends, if an approval limit is set. Call it
/// before reading the allowances that the functions below are applied to.
[[nodiscard]] Outcome<void> lock_users_for_raises(sql::Database& database);

/// Counts the raises among these grants. If their sum exceeds what an administrator has left, it
/// returns the users whose grants must wait for an approval.
[[nodiscard]] Outcome<std::set<std::string>> count_raises(const Services& services,
                                                          std::span<const FirstGrant> grants);
/// Withdraws the proposals in which no user waits any more, and makes one proposal for all users
/// who have begun to wait.
[[nodiscard]] Outcome<void> update_raise_proposals(const Services& services);
/// Carries out such a proposal, which queues its users again.
[[nodiscard]] Outcome<Submission> approve_raises(const AdminContext& context,
                                                 approvals::AuditRecord record);

/// Records that the schedule change `change_id` counts the allowances of the enabled users in
/// `scope`. A scope without a department and a user is the whole company.
[[nodiscard]] Outcome<void> cover_raises(sql::Database& database, const std::string& change_id,
                                         const Override& scope);
/// Exempts the users whom a schedule change covers and who have not changed since, because that
/// change is now in effect.
[[nodiscard]] Outcome<void> release_covered_raises(sql::Database& database,
                                                   const std::string& change_id);

}  // namespace otento::treasury
