// Account rules that the EVM, the state and block validation share: the addresses of new contracts,
// EIP-7702 delegation code, and one historical exception for touched accounts.
#pragma once

#include <common/base/bytes.hpp>

#include <optional>

namespace otento::crypto {

/// The keccak256 hash of empty input, which is the code hash of an account without code.
inline constexpr Hash EMPTY_CODE_HASH{{0xc5, 0xd2, 0x46, 0x01, 0x86, 0xf7, 0x23, 0x3c,
                                       0x92, 0x7e, 0x7d, 0xb2, 0xdc, 0xc7, 0x03, 0xc0,
                                       0xe5, 0x00, 0xb6, 0x53, 0xca, 0x82, 0x27, 0x3b,
                                       0x7b, 0xfa, 0xd8, 0x04, 0x5d, 0x85, 0xa4, 0x70}};

/// The largest account nonce (EIP-2681). An operation that would increment it further is invalid.
inline constexpr uint64_t NONCE_MAX = UINT64_MAX;

/// Returns the address of the contract that `sender` creates with a transaction or CREATE when its
/// nonce is `nonce`: the last 20 bytes of keccak256(rlp([sender, nonce])) (Yellow Paper 7).
[[nodiscard]] Address creation_address(const Address& sender, uint64_t nonce) noexcept;
/// Returns the address of the contract that `sender` creates with CREATE2 (EIP-1014).
[[nodiscard]] Address creation_address(const Address& sender, const Hash& salt,
                                       BytesView init_code) noexcept;

/// Returns the EIP-7702 delegation code that makes an account run the code of `target`.
[[nodiscard]] Bytes delegation_to(const Address& target);
/// Returns the account that the EIP-7702 delegation `code` points to, or nothing if `code` is not a
/// delegation.
[[nodiscard]] std::optional<Address> delegation_target(BytesView code) noexcept;

/// Returns true if a touch of `address` survives when its call frame is reverted. This holds only
/// for the RIPEMD-160 precompile, because Ethereum mainnet deleted its empty account in block
/// 2675119, in a transaction that ran out of gas (Yellow Paper appendix K.1).
[[nodiscard]] constexpr bool touch_outlives_rollback(const Address& address) noexcept {
    constexpr Address RIPEMD160{{0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 3}};
    return address == RIPEMD160;
}

}  // namespace otento::crypto
