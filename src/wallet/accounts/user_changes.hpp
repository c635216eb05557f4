// Administrators' changes to users. A change that would give one administrator a colleague's
// account or a second approver waits for another administrator. Every step is audited.
#pragma once

#include <wallet/accounts/account_match.hpp>
#include <wallet/users/users.hpp>

#include <set>

namespace otento::accounts {

using users::User;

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
                                                            const users::UserUpdate& change);

/// Sets a user's department, and returns the updated user.
[[nodiscard]] Outcome<User> change_department(sql::Database& database, const User& admin,
                                              const std::string& user_id, std::string_view text);

/// Gives a user the normalized address `email`, or proposes it if the owner of that address could
/// gain the user's coins or role, or a colleague's payments. The user's login with the verified
/// address makes the proposal unnecessary. The caller must have called lock_users().
[[nodiscard]] Outcome<void> request_address_change(sql::Database& database, const User& admin,
                                                   const User& user, const std::string& email);
/// Deletes the proposed address of a user, if there is one.
[[nodiscard]] Outcome<void> cancel_address_change(sql::Database& database,
                                                  const std::string& user_id);
/// Returns those of the normalized addresses that are proposed for a user.
[[nodiscard]] Outcome<std::set<std::string>> find_proposed_addresses(
    sql::Database& database, std::span<const std::string> emails);
/// Returns true if a normalized address is proposed for a user.
[[nodiscard]] Outcome<bool> is_proposed_address(sql::Database& database, const std::string& email);
/// Whether a leaver's account was enabled again since the last login, as the column `rehired` has
/// it. Only the employee number proves that the same person has returned.
enum class Rehire : int64_t { no, proven, unproven };
struct Employment {
    std::string number{};  ///< The employee number that SCIM last sent, or empty.
    Rehire rehire = Rehire::no;
    bool email_unconfirmed = false;  ///< True if only SCIM vouches for the account's address.
};
/// Returns what is stored about the employment of an account's owner. The account must exist.
[[nodiscard]] Outcome<Employment> read_employment(sql::Database& database,
                                                  const std::string& user_id);
/// Records that a leaver's account was enabled again. If `is_proven`, the next login may claim it
/// by its address, even with a new subject; an address that one administrator has set alone is then
/// proposed first. The caller must have called lock_users().
[[nodiscard]] Outcome<void> mark_as_rehired(sql::Database& database, const User& admin,
                                            const User& user, bool is_proven);
/// Proposes making a user an administrator. The caller must have called lock_users().
[[nodiscard]] Outcome<void> propose_admin(sql::Database& database, const User& admin,
                                          const User& user);

/// Returns `evidence` with the fields has_login and has_value of an account.
[[nodiscard]] Outcome<Evidence> with_account_use(sql::Database& database, const User& account,
                                                 Evidence evidence);
/// Returns true if the account has received coins or is about to, also through a merge.
[[nodiscard]] Outcome<bool> has_received_coins(sql::Database& database, const User& account);
/// Lets the administrators decide whether two accounts belong to one person, by a merge that the
/// wallet proposes. The caller must have called lock_users().
[[nodiscard]] Outcome<void> report_conflict(sql::Database& database, const User& duplicate,
                                            const User& kept);
/// Returns the account into which the wallet has proposed to merge this one, if there is one.
[[nodiscard]] Outcome<std::optional<User>> find_conflict(sql::Database& database,
                                                         const std::string& duplicate_id);

struct MergeRequest {
    std::string duplicate_id{};
    std::string kept_id{};
};
/// Merges two accounts if they are proven duplicates (merges.hpp), and otherwise proposes it.
/// Repeating the request returns the same result.
[[nodiscard]] Outcome<UserChangeResult> request_merge(sql::Database& database, const User& admin,
                                                      const MergeRequest& request);

/// A proposal to make `user` an administrator, to merge `user` into `kept`, or to give `user` the
/// address `email`.
struct UserProposal {
    std::string id{};
    User proposer{};
    User user{};
    std::optional<User> kept{};  ///< Has a value only for a merge.
    std::string email{};         ///< Empty unless the proposal changes an address.
    uint64_t created_ms = 0;
};
/// Returns the open proposals, oldest first.
[[nodiscard]] Outcome<std::vector<UserProposal>> list_user_proposals(sql::Database& database);
/// Carries out the proposal of another user, who must still be an administrator. While an approval
/// limit is set, a proposal of the wallet becomes the approver's own instead, and its ID is
/// returned.
[[nodiscard]] Outcome<std::string> approve_user_proposal(sql::Database& database, const User& admin,
                                                         const std::string& id);
/// Deletes a proposal. Any administrator may do so.
[[nodiscard]] Outcome<void> withdraw_user_proposal(sql::Database& database, const User& admin,
                                                   const std::string& id);

/// Returns the IDs of the imported accounts that no login has claimed, and whose address an enabled
/// user has without verification. That user may be the owner, who cannot reach the account's coins.
/// It adds the accounts whose owner an administrator has yet to decide.
[[nodiscard]] Outcome<std::set<std::string>> find_unreachable_imports(sql::Database& database);

}  // namespace otento::accounts
