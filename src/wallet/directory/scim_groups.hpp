// Creates, changes and deletes SCIM groups. Members that are not SCIM users, such as nested groups,
// are left out. Every function must run in transact_on_users().
#pragma once

#include <wallet/directory/scim_patch.hpp>
#include <wallet/directory/scim_store.hpp>

namespace otento::directory {

/// Stores a new group with its members, and returns its ID.
[[nodiscard]] ScimResult<std::string> create_scim_group(const ScimContext& context, Resource group);
/// Replaces the attributes and members of the stored group `before` with those of `after`, which
/// has its ID.
[[nodiscard]] ScimResult<void> replace_scim_group(const ScimContext& context,
                                                  const Resource& before, Resource after);
/// Applies operations to a stored group. It reads the other members only to replace all of them.
[[nodiscard]] ScimResult<void> patch_scim_group(const ScimContext& context, const Resource& group,
                                                std::span<const PatchOperation> operations);
[[nodiscard]] ScimResult<void> delete_scim_group(const ScimContext& context, const Resource& group);

}  // namespace otento::directory
