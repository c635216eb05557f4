#include <ledger/permission/rights.hpp>

#include <algorithm>
#include <span>

namespace otento::permission {
namespace {

constexpr uint8_t TRANSFER = static_cast<uint8_t>(Act::transfer);
constexpr uint8_t DEPLOY = static_cast<uint8_t>(Act::deploy);
constexpr uint8_t CALL = static_cast<uint8_t>(Act::call);
constexpr uint8_t ALL = ALL_ACTS;

/// The permitted actions for each access level: 0 is read-only, 1 transacts, 2 deploys, 3 permits
/// everything, and so on.
constexpr uint8_t ACTS_V1[] = {0, TRANSFER | CALL, ALL, ALL};
constexpr uint8_t ACTS_V2[] = {
    0, TRANSFER, DEPLOY, ALL, CALL, TRANSFER | CALL, TRANSFER | DEPLOY, CALL | DEPLOY};

}  // namespace

Act act_of(const types::Transaction& tx) noexcept {
    if (tx.is_creation()) {
        return Act::deploy;
    }
    // An EIP-7702 authorization gives an account contract code, so it counts as a call.
    return tx.data.empty() && tx.authorization_list.empty() ? Act::transfer : Act::call;
}

std::optional<uint8_t> acts_by(PermissionRules::Model model, uint64_t access) noexcept {
    const std::span<const uint8_t> acts =
        model == PermissionRules::Model::v1 ? std::span<const uint8_t>(ACTS_V1) : ACTS_V2;
    return access < acts.size() ? std::optional(acts[access]) : std::nullopt;
}

namespace {

/// Returns the actions that the role `name` permits in `organisation`, as a bit mask of Act.
uint8_t acts_in(const Registry& registry, const PermissionRules& rules,
                const std::string& organisation, const std::string& name) {
    std::string ultimate_parent;
    if (!registry.is_active(organisation, ultimate_parent)) {
        return 0;
    }
    if (name == rules.admin_role || name == rules.organisation_role) {
        return ALL;
    }
    const auto role = registry.role(name, organisation, ultimate_parent);
    if (!role) {
        return 0;
    }
    const bool by_role = rules.model == PermissionRules::Model::v2 && role->is_admin;
    return by_role ? ALL : acts_by(rules.model, role->access).value_or(0);
}

}  // namespace

uint8_t acts_of(const Address& account, const PermissionRules& rules,
                const state::StateView& state) {
    RightsByRole none;
    return acts_of(account, rules, state, none);
}

uint8_t acts_of(const Address& account, const PermissionRules& rules, const state::StateView& state,
                RightsByRole& known) {
    const Registry registry(rules, state);
    const auto record = registry.account(account);
    if (!record) {
        return registry.is_empty() ? ALL : 0;
    }
    if (record->status != APPROVED) {
        return 0;
    }
    auto [entry, is_new] = known.try_emplace({record->organisation, record->role});
    if (is_new) {
        entry->second = acts_in(registry, rules, record->organisation, record->role);
    }
    return entry->second;
}

bool Rights::may(const types::Transaction& tx, const Address& sender,
                 const state::StateView& before) {
    const uint8_t needed = static_cast<uint8_t>(act_of(tx));
    if (const auto known = acts_.find(sender); known != acts_.end()) {
        return (known->second & needed) != 0;
    }
    const uint8_t acts = acts_of(sender, *rules_, before, rights_by_role_);
    if (before.failed()) {
        rights_by_role_.clear();  // A failed read may have cached a wrong value.
        return false;
    }
    if (acts_.size() >= REMEMBERED_MAX) {
        acts_.clear();
    }
    acts_.emplace(sender, acts);
    return (acts & needed) != 0;
}

std::shared_ptr<Rights> Rights::after(const std::shared_ptr<Rights>& before,
                                      const state::StateDiff& diff) {
    if (!before) {
        return nullptr;
    }
    const PermissionRules& rules = *before->rules_;
    const Address contracts[] = {rules.organisations, rules.roles, rules.accounts};
    const bool changed = std::ranges::any_of(
        contracts, [&](const Address& contract) { return diff.accounts.contains(contract); });
    return changed ? std::make_shared<Rights>(before->rules_) : before;
}

}  // namespace otento::permission
