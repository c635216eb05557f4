// Decides whether an account may send a transaction, based on the state of the parent block. This
// rule determines block validity; admission.hpp has the stricter rule for new transactions.
#pragma once

#include <ledger/permission/registry.hpp>
#include <ledger/types/transaction.hpp>

#include <map>
#include <memory>
#include <unordered_map>

namespace otento::permission {

/// The kind of action that a transaction performs. Each is one bit in the mask of an account's
/// permitted actions.
enum class Act : uint8_t { transfer = 1, deploy = 2, call = 4 };

inline constexpr uint8_t ALL_ACTS = 7;

[[nodiscard]] Act act_of(const types::Transaction& tx) noexcept;

/// Returns the actions that a role's access level permits, as a bit mask of Act. Returns nothing
/// for an unknown level.
[[nodiscard]] std::optional<uint8_t> acts_by(PermissionRules::Model model,
                                             uint64_t access) noexcept;

/// Returns the actions that `account` is permitted at `state`, as a bit mask of Act. Source:
/// docs/reference/permission-contracts.md#access-levels.
[[nodiscard]] uint8_t acts_of(const Address& account, const PermissionRules& rules,
                              const state::StateView& state);

/// A cache of permitted actions by organisation and role name, which many accounts share.
using RightsByRole = std::map<std::pair<std::string, std::string>, uint8_t>;
[[nodiscard]] uint8_t acts_of(const Address& account, const PermissionRules& rules,
                              const state::StateView& state, RightsByRole& known);

/// Checks and caches the permissions of accounts. One instance serves a run of blocks that do not
/// change the permission contracts. It is not thread-safe.
class Rights {
  public:
    static constexpr size_t REMEMBERED_MAX = 1 << 18;

    /// Creates a permission checker for `rules`, which must not be null.
    explicit Rights(std::shared_ptr<const PermissionRules> rules) : rules_(std::move(rules)) {}

    /// Returns true if `sender` may send `tx`. `before` is the state of the parent of the block
    /// that would contain the transaction.
    [[nodiscard]] bool may(const types::Transaction& tx, const Address& sender,
                           const state::StateView& before);
    /// Returns true if permissions are enforced in block `number`.
    [[nodiscard]] bool hold_at(uint64_t number) const noexcept {
        return number >= rules_->from_block;
    }
    /// Returns the Rights that apply after a block with the changes `diff`: `before` itself, or a
    /// new instance with an empty cache if the block changed the permission contracts.
    [[nodiscard]] static std::shared_ptr<Rights> after(const std::shared_ptr<Rights>& before,
                                                       const state::StateDiff& diff);

  private:
    std::shared_ptr<const PermissionRules> rules_;
    std::unordered_map<Address, uint8_t> acts_;
    RightsByRole rights_by_role_;
};

}  // namespace otento::permission
