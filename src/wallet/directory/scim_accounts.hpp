// Finds or creates the wallet account of a SCIM user, and copies the user's attributes to it. Every
// function must run in transact_on_users().
#pragma once

#include <wallet/directory/scim_store.hpp>

namespace otento::directory {

/// Returns the normalized address of a SCIM user: the primary one, the one for work, the first one
/// or the userName. Returns an empty string if none of them is an address.
[[nodiscard]] std::string address_of(const Resource& user);

/// Returns the account that belongs to the person whom a new SCIM user describes, if there is one.
/// The account may be disabled, or may already have a SCIM user.
[[nodiscard]] ScimResult<std::optional<payments::User>> match_account(const ScimContext& context,
                                                                      const Resource& user);
/// Creates an account that the first login with the user's address claims.
[[nodiscard]] ScimResult<payments::User> create_account(const ScimContext& context,
                                                        const Resource& user);

struct UserTransition {
    const Resource& before;  ///< Has no values for a new SCIM user.
    const Resource& after;
};
/// Copies a changed name, department, language and address to an account.
[[nodiscard]] ScimResult<void> copy_attributes(const ScimContext& context,
                                               const std::string& account_id,
                                               const UserTransition& user);

/// Names an account in the audit log.
[[nodiscard]] std::string account_label(const payments::User& account);

}  // namespace otento::directory
