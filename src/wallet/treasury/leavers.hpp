// Burns the coins of disabled users if the company's settings say so.
#pragma once

#include <wallet/approvals/proposals.hpp>
#include <wallet/treasury/services.hpp>

namespace otento::treasury {

/// The kind of such a burn in the audit log and in proposals.
inline constexpr const char* LEAVER_ACTION = "leaver";

/// Returns true if settle_leavers() has something to do. Makes one query.
[[nodiscard]] Outcome<bool> has_leaver_work(const Services& services);
/// Burns the balances of the next leavers, or proposes that if it exceeds an administrator's limit.
/// Withdraws such proposals for users who were enabled again. The index must have caught up.
[[nodiscard]] Outcome<Progress> settle_leavers(const Services& services);

/// Carries out a proposal of settle_leavers(), subject to charge_approver().
[[nodiscard]] Outcome<Submission> approve_leaver_burn(const AdminContext& context,
                                                      approvals::AuditRecord record);

}  // namespace otento::treasury
