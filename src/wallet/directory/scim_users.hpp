// Creates, changes and deletes SCIM users together with their wallet accounts. Every function must
// run in transact_on_users().
#pragma once

#include <wallet/directory/scim_store.hpp>

namespace otento::directory {

/// Stores a new user, links it to the person's account or a new one, and returns its ID. That is
/// the account's ID, unless another SCIM user has had it.
[[nodiscard]] ScimResult<std::string> create_scim_user(const ScimContext& context, Resource user);
/// Replaces the attributes of the stored user `before` with those of `after`, which has its ID.
[[nodiscard]] ScimResult<void> update_scim_user(const ScimContext& context, const Resource& before,
                                                const Resource& after, bool is_patch);
/// Deletes a stored user and disables the account, which keeps its coins and its history.
[[nodiscard]] ScimResult<void> delete_scim_user(const ScimContext& context, const Resource& user);

}  // namespace otento::directory
