#include <ledger/permission/slots.hpp>

#include <common/crypto/keccak.hpp>

#include <array>

namespace otento::permission {

std::string Slots::text(const uint256& slot) const {
    constexpr uint64_t WORD = 32;
    const Hash head = state_.storage(contract_, slot.to_be());
    if ((head[31] & 1) == 0) {  // A short string shares one word with twice its length.
        return std::string(as_text(BytesView(head).first(std::min<size_t>(head[31] / 2, 31))));
    }
    const uint64_t length = std::min((uint256::from(head) >> 1).saturate_u64(), TEXT_BYTES_MAX);
    std::string out;
    const uint256 begin = element(slot, 0, 1);
    for (uint64_t at = 0; at < length; at += WORD) {
        const Hash word = state_.storage(contract_, (begin + uint256{at / WORD}).to_be());
        out += as_text(BytesView(word).first(std::min(WORD, length - at)));
    }
    return out;
}

uint256 Slots::element(const uint256& slot, const uint256& index, uint64_t size) {
    // The contracts' lists are in the first slots, so precompute those hashes.
    constexpr uint64_t COMMON = 8;
    static const auto BEGINS = [] {
        std::array<uint256, COMMON> out;
        for (uint64_t i = 0; i < COMMON; ++i) {
            out[i] = uint256::from(crypto::keccak256(uint256{i}.to_be()));
        }
        return out;
    }();
    const uint256 begin = slot < uint256{COMMON} ? BEGINS[slot.low64()]
                                                 : uint256::from(crypto::keccak256(slot.to_be()));
    return begin + index * uint256{size};
}

uint256 Slots::entry(const uint256& slot, const Hash& key) {
    return uint256::from(crypto::Keccak256().update(key).update(slot.to_be()).finish());
}

}  // namespace otento::permission
