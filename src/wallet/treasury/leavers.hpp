// Burns the coins of disabled users if the company's settings say so. Any administrator can cause
// such a burn, so it counts against the approval limit of each of them.
#pragma once

#include <wallet/payments/proposals.hpp>
#include <wallet/treasury/services.hpp>

namespace otento::treasury {

/// The kind of such a burn in the audit log and in proposals.
inline constexpr const char* LEAVER_ACTION = "leaver";

/// Returns true if settle_leavers() has something to do. Makes one query.
[[nodiscard]] Outcome<bool> has_leaver_work(const Services& services);
/// Burns the balances of the next leavers, or proposes that if it exceeds an administrator's limit.
/// Withdraws such proposals for users who were enabled again. The index must have caught up.
[[nodiscard]] Outcome<Progress> settle_leavers(const Services& services);

/// Carries out a proposal of settle_leavers(). The wallet's own proposal is no second opinion: the
/// burn counts against the approver's limit, and above that it becomes the approver's proposal.
[[nodiscard]] Outcome<Submission> approve_leaver_burn(const AdminContext& context,
                                                      payments::AuditRecord record);

}  // namespace otento::treasury
