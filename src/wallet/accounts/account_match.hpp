// Decides whether a stored account belongs to the person whom a login, SCIM or an import describes.
// docs/reference/wallet-access.md has the same rules as a table.
#pragma once

#include <string_view>

namespace otento::accounts {

/// How one attribute of the person compares with that of the account.
enum class Comparison { unknown, same, different };
/// Compares two values, of which an empty one is unknown.
[[nodiscard]] Comparison compare_known(std::string_view a, std::string_view b) noexcept;

/// What is known about a person and one account, from the strongest evidence to the weakest.
struct Evidence {
    Comparison identity = Comparison::unknown;  ///< The issuer and the subject of a login.
    Comparison employee_number = Comparison::unknown;
    Comparison provider_id = Comparison::unknown;  ///< SCIM's externalId.
    Comparison name = Comparison::unknown;         ///< As HR's records give it.
    bool same_address = false;  ///< True if both have the same verified or imported address now.
    /// True if the identity provider updates the SCIM user that is linked to the account.
    bool same_record = false;

    /// True if the account's owner has left, and has not logged in since.
    bool owner_left = false;
    bool has_login = false;
    bool has_value = false;  ///< True if the account has or had coins, or has a role.
};

enum class Match {
    same_person,
    other_person,
    conflict,  ///< Only an administrator can decide.
};
[[nodiscard]] Match match_person(const Evidence& evidence) noexcept;

}  // namespace otento::accounts
