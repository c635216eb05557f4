// Stores the actions that wait for the approval of a second administrator.
#pragma once

#include <wallet/approvals/audit_log.hpp>

namespace otento::approvals {

/// An action that waits for a second administrator's approval. Its content never changes.
struct Proposal {
    std::string id{};
    std::string proposer_id{};
    std::string proposer_name{};
    Action action{};              ///< For a payroll, its `user_id` holds the ID of the batch.
    std::string receiver_name{};  ///< The name of the user whose coins are minted or burned.
    std::string receiver_email{};
    uint64_t created_ms = 0;
};

/// Stores a proposal of the context's administrator and records it in the audit log.
/// @param recipient_ids  The users who receive an allowance.
[[nodiscard]] Outcome<Submission> store_proposal(const AdminContext& context, const std::string& id,
                                                 const Action& action,
                                                 std::span<const std::string> recipient_ids = {});
/// Notifies the administrators other than the proposer, once for each `key`.
[[nodiscard]] Outcome<void> announce_proposal(sql::Database& database, const std::string& key,
                                              const std::string& proposer_id);
/// Fails unless `approver` is a second person, and the proposer is the wallet or still an
/// administrator.
[[nodiscard]] Outcome<void> check_approver(sql::Database& database, const std::string& proposer_id,
                                           const User& approver);
/// Returns the open proposal with this ID, if it exists.
[[nodiscard]] Outcome<std::optional<Proposal>> find_proposal(sql::Database& database,
                                                             const std::string& id);
/// Returns the users who receive the allowance of a proposal.
[[nodiscard]] Outcome<std::vector<std::string>> proposal_recipients(sql::Database& database,
                                                                    const std::string& id);
/// Returns all open proposals, oldest first.
[[nodiscard]] Outcome<std::vector<Proposal>> list_proposals(sql::Database& database);
/// Deletes a proposal that has been carried out.
[[nodiscard]] Outcome<void> delete_proposal(sql::Database& database, const std::string& id);
/// Deletes a proposal, if it exists, and records in the audit log that it was withdrawn.
[[nodiscard]] Outcome<void> withdraw_proposal(const AdminContext& context, const std::string& id);

}  // namespace otento::approvals
