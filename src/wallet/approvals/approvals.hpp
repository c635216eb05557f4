// The two-administrator rule. An action that exceeds an administrator's approval limit, or raises
// that limit, needs one administrator to propose it and a different one to approve it.
#pragma once

#include <wallet/approvals/approval_limit.hpp>
#include <wallet/approvals/proposals.hpp>

#include <functional>

namespace otento::approvals {

using payments::Kind;
using payments::PaymentRequest;

/// Derives an ID from a request, so that a retry with the same idempotency key finds the same
/// proposal or audit event. The hash input must not change between releases.
/// @param selection  Describes the request's parameters that `action` does not hold.
[[nodiscard]] std::string make_request_id(const AdminContext& context, const Action& action,
                                          std::string_view selection);
/// Returns the result of a request that was already proposed or carried out.
[[nodiscard]] Outcome<std::optional<Submission>> find_repeated_request(sql::Database& database,
                                                                       const std::string& id);

/// Runs for each pending payment that submit_or_propose() or the approval of its proposal creates.
inline store::Hook<const PaymentRequest&> on_admin_payment;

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

/// Carries out a proposal of a kind that another module defines, and appends `record`, with its
/// operations, to the audit log. If it returns a proposal's ID, the proposal stays open.
using ProposalHandler = std::function<Outcome<Submission>(const AuditRecord& record)>;

/// Returns the error for a proposal of a kind that no module defines.
[[nodiscard]] Error unknown_proposal_kind();

/// Carries out another administrator's proposal and deletes it. Concurrent or repeated approvals
/// carry it out only once.
[[nodiscard]] Outcome<Submission> approve_proposal(const AdminContext& context,
                                                   const std::string& id,
                                                   const ProposalHandler& other_kinds = {});

}  // namespace otento::approvals
