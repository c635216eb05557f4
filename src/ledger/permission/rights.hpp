// Whether an account may send a transaction, by the state of the block before. This rule decides
// whether a block is valid; admission.hpp has the stricter rule for new transactions.
#pragma once

#include <ledger/permission/registry.hpp>
#include <ledger/types/transaction.hpp>

#include <map>
#include <memory>
#include <unordered_map>

namespace otento::permission {

/// What a transaction does, as one bit: its sender needs that.
enum class Act : uint8_t { transfer = 1, deploy = 2, call = 4 };

inline constexpr uint8_t ALL_ACTS = 7;

[[nodiscard]] Act act_of(const types::Transaction& tx) noexcept;

/// What a role's access allows, as bits of Act; empty: there is no such access.
[[nodiscard]] std::optional<uint8_t> acts_by(PermissionRules::Model model,
                                             uint64_t access) noexcept;

/// Everything that an account may do, as bits of Act. Source:
/// docs/reference/permission-contracts.md#access-levels.
[[nodiscard]] uint8_t acts_of(const Address& account, const PermissionRules& rules,
                              const state::StateView& state);

/// What roles of organisations allow, by both names: many accounts share them.
using RightsByRole = std::map<std::pair<std::string, std::string>, uint8_t>;
[[nodiscard]] uint8_t acts_of(const Address& account, const PermissionRules& rules,
                              const state::StateView& state, RightsByRole& known);

/// Remembers what accounts may do, for as long as the contracts hold the same: of a run of blocks
/// that change nothing there. One owner.
class Rights {
  public:
    static constexpr size_t REMEMBERED_MAX = 1 << 18;

    /// @param rules  Not null.
    explicit Rights(std::shared_ptr<const PermissionRules> rules) : rules_(std::move(rules)) {}

    /// @param before  The state of the block before the one that is to have the transaction.
    [[nodiscard]] bool may(const types::Transaction& tx, const Address& sender,
                           const state::StateView& before);
    /// Whether they hold for a block at all.
    [[nodiscard]] bool hold_at(uint64_t number) const noexcept {
        return number >= rules_->from_block;
    }
    /// What holds after a block: `before`, or others where it has changed what the contracts hold.
    [[nodiscard]] static std::shared_ptr<Rights> after(const std::shared_ptr<Rights>& before,
                                                       const state::StateDiff& diff);

  private:
    std::shared_ptr<const PermissionRules> rules_;
    std::unordered_map<Address, uint8_t> acts_;
    RightsByRole rights_by_role_;
};

}  // namespace otento::permission
