// The two-administrator rule. Minting or burning more than the approval limit, and raising that
// limit, need one administrator to propose and a different one to approve.
#pragma once

#include <wallet/payments/admin_context.hpp>

namespace otento::payments {

/// An operation that waits for a second administrator's approval.
struct Proposal {
    std::string id{};
    std::string proposer_id{};
    std::string proposer_name{};
    /// The proposed operation: "mint", "burn", or "limit" to raise the approval limit.
    std::string kind{};
    /// The name of the user to mint coins for or burn coins from. Empty if the proposal changes the
    /// approval limit.
    std::string receiver_name{};
    uint256 amount{};
    uint64_t created_ms = 0;
};

/// Returns true if one administrator may mint or burn `amount` without approval.
[[nodiscard]] Outcome<bool> is_within_approval_limit(sql::Database& database,
                                                     const uint256& amount);
/// Sets the approval limit. The first limit and any lower one take effect immediately; a higher one
/// becomes a proposal.
[[nodiscard]] Outcome<Submission> set_approval_limit(const AdminContext& context,
                                                     const uint256& limit);

/// Proposes a mint or burn. Repeating the request with the same idempotency key returns the same
/// proposal or, after approval, its payment.
[[nodiscard]] Outcome<Submission> propose(const AdminContext& context, Kind kind,
                                          const std::string& user_id, const uint256& amount);
/// Carries out another administrator's proposal and deletes it. Concurrent or repeated approvals
/// create only one payment.
[[nodiscard]] Outcome<Submission> approve_proposal(const AdminContext& context,
                                                   const std::string& id);
/// Deletes a proposal, if it exists, without carrying it out.
[[nodiscard]] Outcome<void> delete_proposal(sql::Database& database, const std::string& id);
/// Returns all open proposals, oldest first.
[[nodiscard]] Outcome<std::vector<Proposal>> list_proposals(sql::Database& database);

}  // namespace otento::payments
