// A state with changes on top, in memory: what overrides and simulated blocks make of it.
#pragma once

#include <ledger/state/state_view.hpp>

namespace otento::state {

/// One owner. The base outlives it.
class OverlayView final : public StateView {
  public:
    explicit OverlayView(const StateView& base) : base_(base) {}

    /// Puts the changes of a block on top of those that are here.
    void apply(const StateDiff& diff);

    [[nodiscard]] std::optional<Account> account(const Address& address) const override;
    [[nodiscard]] Hash storage(const Address& address, const Hash& key) const override;
    [[nodiscard]] std::shared_ptr<const Bytes> code(const Hash& code_hash) const override;
    /// May be true although every slot of the base was set to zero.
    [[nodiscard]] bool has_storage(const Address& address) const override;
    [[nodiscard]] bool failed() const noexcept override { return base_.failed(); }

  private:
    struct Changed {
        std::optional<Account> account;  ///< Empty: deleted.
        bool hides_slots = false;        ///< Those of the base are gone.
        std::map<Hash, Hash> slots;
    };

    /// Null if the account is as in the base.
    [[nodiscard]] const Changed* find(const Address& address) const;

    const StateView& base_;
    std::map<Address, Changed> accounts_;
    std::map<Hash, std::shared_ptr<const Bytes>> codes_;
};

}  // namespace otento::state
