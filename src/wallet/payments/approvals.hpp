// The two-administrator rule. An action that exceeds an administrator's approval limit, or raises
// that limit, needs one administrator to propose it and a different one to approve it.
#pragma once

#include <wallet/payments/approval_limit.hpp>
#include <wallet/payments/proposals.hpp>

namespace otento::payments {

/// Submits a mint, burn, allowance, new period, pause or resume, or proposes it if it exceeds the
/// rest of the administrator's limit. Repeating the request with the same idempotency key returns
/// the same payments or proposal, and neither uses the limit nor adds an audit event.
/// @param user_ids   The users whom the action concerns.
/// @param selection  Describes how the request chose them, and stays the same when it is repeated.
[[nodiscard]] Outcome<Submission> submit_or_propose(const AdminContext& context, Kind kind,
                                                    Action action,
                                                    std::span<const std::string> user_ids,
                                                    std::string_view selection);

/// Sets the approval limit. The first limit and any lower one take effect immediately; a higher one
/// becomes a proposal.
[[nodiscard]] Outcome<Submission> set_approval_limit(const AdminContext& context,
                                                     const uint256& limit);

/// Carries out another administrator's proposal and deletes it. Concurrent or repeated approvals
/// carry it out only once.
[[nodiscard]] Outcome<Submission> approve_proposal(const AdminContext& context,
                                                   const std::string& id);

}  // namespace otento::payments
