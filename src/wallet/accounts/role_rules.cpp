#include <wallet/accounts/role_rules.hpp>

#include <common/base/ascii.hpp>
#include <common/base/hex.hpp>

#include <algorithm>

namespace otento::accounts {
namespace {

bool is_uuid(std::string_view text) {
    constexpr std::string_view PATTERN = "xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx";
    return std::ranges::equal(text, PATTERN, [](char c, char wanted) {
        return wanted == '-' ? c == '-' : hex_digit(c) >= 0;
    });
}

}  // namespace

RoleGrant apply_group_change(RoleGrant current, const GroupChange& change) noexcept {
    const bool raises = change.after > change.before && change.after > current.role;
    const bool lowers = change.after < current.role && current.role <= change.before;
    // SCIM reports the end of a membership by itself, so its role need not lapse without logins.
    const bool takes_over = change.source == users::RoleSource::scim &&
                            change.after == current.role &&
                            current.source == users::RoleSource::login;
    if (change.after == change.before || !(raises || lowers || takes_over)) {
        return current;
    }
    return {change.after, change.after == Role::user ? users::RoleSource::wallet : change.source};
}

bool are_claims_current(const users::UserProfile& token, int64_t stored_s) noexcept {
    return token.is_login || stored_s == 0 || token.issued_s > stored_s;
}

bool names_group(std::string_view setting, const GroupKeys& group) {
    // Keycloak's path "/staff" equals the name "staff".
    setting.remove_prefix(setting.starts_with('/') ? 1 : 0);
    if (is_uuid(setting)) {
        return equal_ignoring_case(setting, group.external_id);
    }
    // Some providers copy the name into the ID, so an ID that equals the name counts as a name.
    const bool has_name = equal_ignoring_case(setting, group.name);
    return !setting.empty() &&
           (has_name ? group.name == group.first_name : setting == group.external_id);
}

}  // namespace otento::accounts
