// Reads a contract's variables directly from storage, using Solidity's layout.
// https://docs.soliditylang.org/en/latest/internals/layout_in_storage.html
#pragma once

#include <ledger/state/state_view.hpp>

#include <string>

namespace otento::permission {

/// Reads one contract's storage, in bounded time and memory whatever it contains. It is not
/// thread-safe, and the state must outlive it.
class Slots {
  public:
    static constexpr uint64_t TEXT_BYTES_MAX = 4096;  ///< Read limit for a stored string, in bytes.

    Slots(const state::StateView& state, const Address& contract) noexcept
        : state_(state), contract_(contract) {}

    [[nodiscard]] uint256 word(const uint256& slot) const {
        return uint256::from(state_.storage(contract_, slot.to_be()));
    }
    /// Returns the number in `slot`, capped at `most`.
    [[nodiscard]] uint64_t number(const uint256& slot, uint64_t most = UINT64_MAX) const {
        return std::min(word(slot).saturate_u64(), most);
    }
    [[nodiscard]] std::string text(const uint256& slot) const;

    /// Returns the first slot of element `index` in the dynamic array at `slot`, whose elements
    /// take `size` slots each.
    [[nodiscard]] static uint256 element(const uint256& slot, const uint256& index, uint64_t size);
    /// Returns the slot of the value for `key` in the mapping at `slot`.
    [[nodiscard]] static uint256 entry(const uint256& slot, const Hash& key);

  private:
    const state::StateView& state_;
    const Address contract_;
};

}  // namespace otento::permission
