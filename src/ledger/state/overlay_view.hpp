// An in-memory layer of changes on top of a state, used for state overrides and simulated blocks.
#pragma once

#include <ledger/state/state_view.hpp>

namespace otento::state {

/// A state view that applies in-memory changes on top of `base`, which must outlive it. It is not
/// thread-safe.
class OverlayView final : public StateView {
  public:
    explicit OverlayView(const StateView& base) : base_(base) {}

    /// Applies a block's changes on top of those already in the overlay.
    void apply(const StateDiff& diff);

    [[nodiscard]] std::optional<Account> account(const Address& address) const override;
    [[nodiscard]] Hash storage(const Address& address, const Hash& key) const override;
    [[nodiscard]] std::shared_ptr<const Bytes> code(const Hash& code_hash) const override;
    /// Returns true if the account may have storage. It can return true even if the in-memory
    /// changes have set all of the account's stored slots to zero.
    [[nodiscard]] bool has_storage(const Address& address) const override;
    [[nodiscard]] bool failed() const noexcept override { return base_.failed(); }

  private:
    struct Changed {
        std::optional<Account> account;  ///< The account's new value; empty if it was deleted.
        bool hides_slots = false;        ///< True if the account's earlier storage was cleared.
        std::map<Hash, Hash> slots;
    };

    /// Returns the overlay's changes to an account, or null if it has none.
    [[nodiscard]] const Changed* find(const Address& address) const;

    const StateView& base_;
    std::map<Address, Changed> accounts_;
    std::map<Hash, std::shared_ptr<const Bytes>> codes_;
};

}  // namespace otento::state
