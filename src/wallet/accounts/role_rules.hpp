// Decides which role a user has. Each role has a source, and ends with it.
// docs/reference/wallet-access.md has the same rules as a table.
#pragma once

#include <wallet/users/users.hpp>

namespace otento::accounts {

using users::Role;

/// A role with its source.
struct RoleGrant {
    Role role = Role::user;
    users::RoleSource source = users::RoleSource::wallet;
    friend bool operator==(const RoleGrant&, const RoleGrant&) = default;
};

/// What the groups of a login or of SCIM gave last time, and what they give now.
struct GroupChange {
    users::RoleSource source = users::RoleSource::login;
    Role before = Role::user;
    Role after = Role::user;
};
/// Returns the role after a change of groups. Unchanged groups leave it as it is, so that an
/// administrator's decision lasts. Leaving a group ends any role that is not above the group's.
[[nodiscard]] RoleGrant apply_group_change(RoleGrant current, const GroupChange& change) noexcept;

/// Returns true if a token's claims may replace the stored ones. A login is always current. Any
/// other token must have been issued after those claims, and after SCIM last took a role away.
[[nodiscard]] bool are_claims_current(const users::UserProfile& token, int64_t stored_s) noexcept;

/// What identifies a SCIM group.
struct GroupKeys {
    std::string name{};        ///< The displayName in lowercase.
    std::string first_name{};  ///< The same, when the group was created.
    std::string external_id{};
};
/// Returns true if the setting `admins` or `auditors` names this group. A UUID is only an ID, and a
/// name counts only if the group has had it from the start, because more people can rename groups
/// than can create them.
[[nodiscard]] bool names_group(std::string_view setting, const GroupKeys& group);

}  // namespace otento::accounts
