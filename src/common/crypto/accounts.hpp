// What the bytes of an account say by themselves, the same for everybody who runs, stores or checks
// it: addresses of new contracts, code that stands for another account's, one historical exception.
#pragma once

#include <common/base/bytes.hpp>

#include <optional>

namespace otento::crypto {

/// keccak256 of nothing: the code hash of accounts without code.
inline constexpr Hash EMPTY_CODE_HASH{{0xc5, 0xd2, 0x46, 0x01, 0x86, 0xf7, 0x23, 0x3c,
                                       0x92, 0x7e, 0x7d, 0xb2, 0xdc, 0xc7, 0x03, 0xc0,
                                       0xe5, 0x00, 0xb6, 0x53, 0xca, 0x82, 0x27, 0x3b,
                                       0x7b, 0xfa, 0xd8, 0x04, 0x5d, 0x85, 0xa4, 0x70}};

/// No account's nonce moves on from here (EIP-2681): what would need that is invalid.
inline constexpr uint64_t NONCE_MAX = UINT64_MAX;

/// Address of a contract that `sender` makes by a transaction or CREATE while its nonce is `nonce`:
/// keccak256(rlp([sender, nonce])), Yellow Paper 7.
[[nodiscard]] Address creation_address(const Address& sender, uint64_t nonce) noexcept;
/// The same for CREATE2 (EIP-1014).
[[nodiscard]] Address creation_address(const Address& sender, const Hash& salt,
                                       BytesView init_code) noexcept;

/// Code of an account that runs the code of `target` instead (EIP-7702).
[[nodiscard]] Bytes delegation_to(const Address& target);
/// The account whose code runs instead; empty if `code` is no such designator.
[[nodiscard]] std::optional<Address> delegation_target(BytesView code) noexcept;

/// A touch is taken back with all else that a failed frame did, but for that of the RIPEMD-160
/// precompile: the main network cleared its empty account in block 2675119 by a transaction that
/// ran out of gas (Yellow Paper appendix K.1).
[[nodiscard]] constexpr bool touch_outlives_rollback(const Address& address) noexcept {
    constexpr Address RIPEMD160{{0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 3}};
    return address == RIPEMD160;
}

}  // namespace otento::crypto
