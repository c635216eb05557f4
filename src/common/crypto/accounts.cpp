#include <common/crypto/accounts.hpp>

#include <common/crypto/keccak.hpp>

#include <bit>

namespace otento::crypto {
namespace {

constexpr uint8_t DELEGATION_PREFIX[] = {0xef, 0x01, 0x00};

}  // namespace

Address creation_address(const Address& sender, uint64_t nonce) noexcept {
    // The RLP list of a 20-byte address and a 64-bit nonce takes 23 to 31 bytes.
    uint8_t rlp[32];
    size_t size = 1;
    rlp[size++] = 0x94;
    std::memcpy(rlp + size, sender.data(), sender.size());
    size += sender.size();
    if (nonce < 0x80) {
        rlp[size++] = nonce == 0 ? 0x80 : static_cast<uint8_t>(nonce);
    } else {
        uint8_t digits[8];
        store_be(digits, nonce);
        const size_t skipped = static_cast<size_t>(std::countl_zero(nonce)) / 8;
        rlp[size++] = static_cast<uint8_t>(0x80 + (8 - skipped));
        std::memcpy(rlp + size, digits + skipped, 8 - skipped);
        size += 8 - skipped;
    }
    rlp[0] = static_cast<uint8_t>(0xc0 + size - 1);
    return Address::right_aligned(keccak256({rlp, size}));
}

Address creation_address(const Address& sender, const Hash& salt, BytesView init_code) noexcept {
    uint8_t preimage[1 + 20 + 32 + 32];
    preimage[0] = 0xff;
    std::memcpy(preimage + 1, sender.data(), 20);
    std::memcpy(preimage + 21, salt.data(), 32);
    const Hash code_hash = keccak256(init_code);
    std::memcpy(preimage + 53, code_hash.data(), 32);
    return Address::right_aligned(keccak256({preimage, sizeof preimage}));
}

Bytes delegation_to(const Address& target) {
    Bytes code;
    append(code, DELEGATION_PREFIX);
    append(code, target);
    return code;
}

std::optional<Address> delegation_target(BytesView code) noexcept {
    if (code.size() != sizeof DELEGATION_PREFIX + Address::SIZE ||
        std::memcmp(code.data(), DELEGATION_PREFIX, sizeof DELEGATION_PREFIX) != 0) {
        return std::nullopt;
    }
    return Address::from(code.subspan(sizeof DELEGATION_PREFIX));
}

}  // namespace otento::crypto
