// Enables and disables provisioned accounts, and gives them the roles of their groups. The token
// counts as one administrator, so it cannot do what needs two. Every function must run in
// transact_on_users().
#pragma once

#include <wallet/directory/scim_store.hpp>

namespace otento::directory {

/// Enables a disabled account. While an approval limit is set, a former administrator returns as a
/// user, and their role becomes a proposal.
[[nodiscard]] ScimResult<void> enable_account(const ScimContext& context,
                                              const std::string& account_id);
/// Disables an account unless one of its SCIM users is active. Its coins stay. Fails for the last
/// administrator. If `is_deleted` is true, the account also loses its role.
[[nodiscard]] ScimResult<void> disable_account(const ScimContext& context,
                                               const std::string& account_id, bool is_deleted);

/// Returns the role that a group gives its members.
[[nodiscard]] payments::Role role_of_group(const ScimContext& context, const Resource& group);
/// Updates the role of a SCIM user whose groups have changed. A higher role that was assigned in
/// the wallet stays, and so does that of the last administrator.
[[nodiscard]] ScimResult<void> apply_group_role(const ScimContext& context,
                                                const std::string& user_id);

}  // namespace otento::directory
