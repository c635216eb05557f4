// Enables and disables provisioned accounts, and gives them the roles of their groups. The token
// counts as one administrator, so it cannot do what needs two. Every function must run in
// transact_on_users().
#pragma once

#include <wallet/directory/scim_store.hpp>

namespace otento::directory {

/// Returns false if the token's creator is no longer an administrator.
[[nodiscard]] bool may_give_roles(const ScimContext& context);

/// Enables a disabled account, without a role. If it is still in the administrators' group, that
/// role becomes a proposal. `is_proven` is explained at accounts::mark_as_rehired().
[[nodiscard]] ScimResult<void> enable_account(const ScimContext& context,
                                              const std::string& account_id, bool is_proven);
/// Disables an account unless one of its SCIM users is active. Its role ends, and its coins stay.
/// Fails for the last administrator.
[[nodiscard]] ScimResult<void> disable_account(const ScimContext& context,
                                               const std::string& account_id);

/// Returns the role that a stored group gives its members.
[[nodiscard]] ScimResult<users::Role> role_of_group(const ScimContext& context,
                                                    const std::string& group_id);
/// Updates the role of a SCIM user whose groups have changed. A higher role that was assigned in
/// the wallet stays, and so does that of the last administrator.
[[nodiscard]] ScimResult<void> apply_group_role(const ScimContext& context,
                                                const std::string& user_id);

/// Ends the role that the last administrator has kept, once there is another one. It starts its own
/// transaction.
[[nodiscard]] ScimResult<void> end_kept_admin_role(const ScimContext& context);

}  // namespace otento::directory
