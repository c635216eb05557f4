// Administrators' changes to the allowance schedule and its overrides. A change that raises
// allowances counts against the approval limit with their sum for one period.
#pragma once

#include <wallet/approvals/proposals.hpp>
#include <wallet/treasury/schedule.hpp>

namespace otento::treasury {

/// The kind of these actions in the audit log and in proposals.
inline constexpr const char* SCHEDULE_ACTION = "schedule";

/// Sets the interval and the default amount, or proposes that.
[[nodiscard]] Outcome<Submission> change_schedule(const AdminContext& context, Interval interval,
                                                  const uint256& amount);
/// Sets or removes an override, or proposes that.
[[nodiscard]] Outcome<Submission> change_override(const AdminContext& context,
                                                  const Override& change);

/// What a change would do if the administrator made it now.
struct ChangePreview {
    uint64_t users = 0;  ///< The number of users that the change applies to.
    uint256 total{};     ///< The sum of their allowances for one period after the change.
    bool needs_approval = false;
};
/// Returns what change_schedule() would do, and changes nothing.
[[nodiscard]] Outcome<ChangePreview> preview_schedule(const AdminContext& context,
                                                      Interval interval, const uint256& amount);
/// Returns what change_override() would do, and changes nothing.
[[nodiscard]] Outcome<ChangePreview> preview_override(const AdminContext& context,
                                                      const Override& change);

/// Carries out a proposal of one of these changes.
[[nodiscard]] Outcome<Submission> approve_schedule_change(const AdminContext& context,
                                                          const approvals::AuditRecord& record);

}  // namespace otento::treasury
