// Administrators' changes to users. A change that would give one administrator a colleague's
// account or a second approver waits for another administrator. Every step is audited.
#pragma once

#include <wallet/payments/users.hpp>

namespace otento::payments {

/// The result of a request to change a user.
struct UserChangeResult {
    User user{};  ///< The changed user, or the account that a merge keeps.
    /// The ID of the proposal if the change waits for approval. Empty if it has been made.
    std::string proposal_id{};
};

/// Changes a user's role or enabled state. While an approval limit is set, a change that adds an
/// enabled administrator becomes a proposal.
[[nodiscard]] Outcome<UserChangeResult> request_user_update(sql::Database& database,
                                                            const User& admin,
                                                            const std::string& user_id,
                                                            const UserUpdate& change);

struct MergeRequest {
    std::string duplicate_id{};
    std::string kept_id{};
};
/// Merges two accounts if they are proven duplicates (merges.hpp), and otherwise proposes it.
/// Repeating the request returns the same result.
[[nodiscard]] Outcome<UserChangeResult> request_merge(sql::Database& database, const User& admin,
                                                      const MergeRequest& request);

/// A proposal to make `user` an administrator, or to merge `user` into `kept`.
struct UserProposal {
    std::string id{};
    User proposer{};
    User user{};
    std::optional<User> kept{};  ///< Has a value only for a merge.
    uint64_t created_ms = 0;
};
/// Returns the open proposals, oldest first.
[[nodiscard]] Outcome<std::vector<UserProposal>> list_user_proposals(sql::Database& database);
/// Carries out the proposal of another user, who must still be an administrator.
[[nodiscard]] Outcome<void> approve_user_proposal(sql::Database& database, const User& admin,
                                                  const std::string& id);
/// Deletes a proposal. Any administrator may do so.
[[nodiscard]] Outcome<void> withdraw_user_proposal(sql::Database& database, const User& admin,
                                                   const std::string& id);

}  // namespace otento::payments
