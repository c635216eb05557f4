// Display names for the contracts' status codes
// (docs/reference/permission-contracts.md#status-codes) and access levels. otento_permissions
// returns these strings, so they must not change.
#pragma once

#include <ledger/permission/rights.hpp>

#include <array>
#include <string_view>

namespace otento::permission {

template <size_t N>
[[nodiscard]] constexpr std::string_view display_name(const std::array<std::string_view, N>& names,
                                                      uint64_t number) noexcept {
    return number < N ? names[number] : "unknown";
}

inline constexpr std::array<std::string_view, 6> ORGANISATION_STATES = {
    "none", "proposed", "approved", "to be suspended", "suspended", "to go on"};
inline constexpr std::array<std::string_view, 6> NODE_STATES = {
    "none", "proposed", "approved", "deactivated", "blacklisted", "to be recovered"};
inline constexpr std::array<std::string_view, 9> ACCOUNT_STATES = {
    "none",
    "proposed",
    "active",
    "inactive",
    "suspended",
    "blacklisted",
    "replaced by another administrator",
    "to be recovered",
    "recovered"};
/// The description of each combination of permitted actions, indexed by its Act bit mask.
inline constexpr std::array<std::string_view, ALL_ACTS + 1> ACTS = {
    "reads", "transfers",        "deploys",        "transfers, deploys",
    "calls", "transfers, calls", "calls, deploys", "everything"};
inline constexpr std::array<std::string_view, 7> PROPOSALS = {
    "nothing",
    "a new organisation",
    "suspending an organisation",
    "reactivating a suspended organisation",
    "a new administrator",
    "recovering a node",
    "recovering an account"};

[[nodiscard]] inline std::string_view access_name(PermissionRules::Model model,
                                                  uint64_t access) noexcept {
    return display_name(ACTS, acts_by(model, access).value_or(ACTS.size()));
}

}  // namespace otento::permission
