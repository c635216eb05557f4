// Variables of a contract where Solidity puts them, read without running it.
// https://docs.soliditylang.org/en/latest/internals/layout_in_storage.html
#pragma once

#include <ledger/state/state_view.hpp>

#include <string>

namespace otento::permission {

/// One owner; the state outlives it. Answers whatever lies there, in bounded time and memory.
class Slots {
  public:
    static constexpr uint64_t TEXT_BYTES_MAX = 4096;  ///< Longer ones are cut.

    Slots(const state::StateView& state, const Address& contract) noexcept
        : state_(state), contract_(contract) {}

    [[nodiscard]] uint256 word(const uint256& slot) const {
        return uint256::from(state_.storage(contract_, slot.to_be()));
    }
    /// A number that is no larger than `most`.
    [[nodiscard]] uint64_t number(const uint256& slot, uint64_t most = UINT64_MAX) const {
        return std::min(word(slot).saturate_u64(), most);
    }
    [[nodiscard]] std::string text(const uint256& slot) const;

    /// First slot of an element of the array at `slot`, whose elements take `size` slots each.
    [[nodiscard]] static uint256 element(const uint256& slot, const uint256& index, uint64_t size);
    /// Slot of a mapping's value.
    [[nodiscard]] static uint256 entry(const uint256& slot, const Hash& key);

  private:
    const state::StateView& state_;
    const Address contract_;
};

}  // namespace otento::permission
