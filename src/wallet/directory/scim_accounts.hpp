// Finds or creates the wallet account of a SCIM user, and copies the user's attributes to it. Every
// function must run in transact_on_users().
#pragma once

#include <wallet/accounts/account_match.hpp>
#include <wallet/directory/scim_store.hpp>

namespace otento::directory {

/// Returns the normalized address of a SCIM user: the primary one, the one for work, the first one
/// or the userName. Returns an empty string if none of them is an address.
[[nodiscard]] std::string address_of(const Resource& user);

/// An account, and whether it belongs to the person whom a SCIM user describes.
struct AccountMatch {
    users::User account{};
    accounts::Match match = accounts::Match::other_person;
    /// True if SCIM has deactivated the account's owner, who has not logged in since.
    bool owner_left = false;
    /// True if the employee number shows that a new user at the provider is the account's owner.
    bool is_proven = false;
};
/// Returns the account that belongs or may belong to the person whom a new SCIM user describes, if
/// there is one. The account may be disabled, or may already have a SCIM user.
[[nodiscard]] ScimResult<std::optional<AccountMatch>> match_account(const ScimContext& context,
                                                                    const Resource& user);
/// Creates an account that the first login with the user's address claims.
[[nodiscard]] ScimResult<users::User> create_account(const ScimContext& context,
                                                     const Resource& user);

struct UserTransition {
    const Resource& before;  ///< Has no values for a new SCIM user.
    const Resource& after;
    bool is_patch = false;  ///< True if the request may have left out the unchanged attributes.
};
/// Checks whether a changed SCIM user still describes the owner of its account.
[[nodiscard]] ScimResult<AccountMatch> match_linked_account(const ScimContext& context,
                                                            const std::string& account_id,
                                                            const UserTransition& user);
/// Copies a changed name, number, department, language and address to an account.
[[nodiscard]] ScimResult<void> copy_attributes(const ScimContext& context,
                                               const std::string& account_id,
                                               const UserTransition& user);

/// Names an account in the audit log.
[[nodiscard]] std::string account_label(const users::User& account);

}  // namespace otento::directory
