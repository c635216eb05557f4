// Caches recent Keccak-256 hashes of 32-byte and 64-byte inputs. Solidity computes such a hash to
// locate a mapping or array element, and repeats it on every read and write of that element.
#pragma once

#include <common/base/uint256.hpp>
#include <common/crypto/keccak.hpp>

namespace otento::evm {

/// A small direct-mapped cache of Keccak-256 hashes. It is not thread-safe.
class KeccakMemo {
  public:
    void clear() noexcept { filled_ = 0; }

    /// Returns the Keccak-256 hash of `data`. Only inputs of 32 or 64 bytes are cached.
    [[nodiscard]] uint256 hash(BytesView data) noexcept {
        if (data.size() != WORD && data.size() != 2 * WORD) {
            return uint256::from(crypto::keccak256(data));
        }
        const uint256 first = uint256::load_be32(data.data());
        const uint256 last = uint256::load_be32(data.data() + data.size() - WORD);
        constexpr uint64_t GOLDEN_RATIO = 0x9e3779b97f4a7c15;
        const uint64_t index =
            (((first.low64() * GOLDEN_RATIO) + last.low64()) * GOLDEN_RATIO) >> (64 - INDEX_BITS);
        const uint64_t bit = uint64_t{1} << index;
        Entry& entry = entries_[index];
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
    static constexpr unsigned INDEX_BITS = 5;

    struct Entry {
        uint256 first;
        uint256 last;
        size_t size = 0;
        uint256 hash;
    };

    uint64_t filled_ = 0;  ///< Bit i is set if cache entry i holds a hash.
    std::array<Entry, size_t{1} << INDEX_BITS> entries_;
};

}  // namespace otento::evm
