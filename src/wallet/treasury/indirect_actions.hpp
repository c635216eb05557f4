// The approval rules for actions that the wallet performs because users were added, moved or
// disabled. Any administrator can cause them, so they count against the limit of each one.
#pragma once

#include <wallet/approvals/approval_limit.hpp>
#include <wallet/approvals/audit_log.hpp>
#include <wallet/treasury/services.hpp>

namespace otento::treasury {

/// Returns the use of the approval limit by the administrator who has the least left.
[[nodiscard]] Outcome<approvals::LimitUsage> read_highest_usage(const Services& services);

/// Applies the approver's limit to the approval in `record` if the wallet made the proposal, which
/// is no second opinion. Within the limit, it marks `record` as counted and returns nothing. Above
/// it, it makes the proposal the approver's own and returns that.
[[nodiscard]] Outcome<std::optional<Submission>> charge_approver(const AdminContext& context,
                                                                 approvals::AuditRecord& record);

}  // namespace otento::treasury
