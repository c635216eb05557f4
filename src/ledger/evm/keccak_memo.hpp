// The last hashes of one or two words. Solidity finds the slot of a mapping or an array by one,
// anew for each read and each write of the same element.
#pragma once

#include <common/base/uint256.hpp>
#include <common/crypto/keccak.hpp>

namespace otento::evm {

/// Direct-mapped. One owner.
class KeccakMemo {
  public:
    void clear() noexcept { filled_ = 0; }

    /// Keccak-256 of any bytes.
    [[nodiscard]] uint256 hash(BytesView data) noexcept {
        if (data.size() != WORD && data.size() != 2 * WORD) {
            return uint256::from(crypto::keccak256(data));
        }
        const uint256 first = uint256::load_be32(data.data());
        const uint256 last = uint256::load_be32(data.data() + data.size() - WORD);
        constexpr uint64_t GOLDEN_RATIO = 0x9e3779b97f4a7c15;
        const uint64_t place =
            (((first.low64() * GOLDEN_RATIO) + last.low64()) * GOLDEN_RATIO) >> (64 - PLACE_BITS);
        const uint64_t bit = uint64_t{1} << place;
        Entry& entry = entries_[place];
        if ((filled_ & bit) == 0 || entry.first != first || entry.last != last ||
            entry.size != data.size()) {
            filled_ |= bit;
            entry.first = first;
            entry.last = last;
            entry.size = data.size();
            entry.hash = uint256::from(crypto::keccak256(data));
        }
        return entry.hash;
    }

  private:
    static constexpr size_t WORD = 32;
    static constexpr unsigned PLACE_BITS = 5;

    struct Entry {
        uint256 first;
        uint256 last;
        size_t size = 0;
        uint256 hash;
    };

    uint64_t filled_ = 0;  ///< A bit for each entry.
    std::array<Entry, size_t{1} << PLACE_BITS> entries_;
};

}  // namespace otento::evm
