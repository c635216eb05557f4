// Numbers modulo the order of secp256k1, for recovery of many keys at once. Not for secrets: the
// time depends on the values. Internal to crypto.
#pragma once

#include <common/base/uint256.hpp>

#include <span>

namespace otento::crypto::scalar {

/// a b / 2^256 mod n for a, b below n (Montgomery's product).
[[nodiscard]] uint256 multiply(const uint256& a, const uint256& b) noexcept;
/// a 2^256 mod n, the form in which products stay products.
[[nodiscard]] uint256 to_form(const uint256& a) noexcept;
/// Of numbers in [1, n), for the price of one inversion; the results are in that form.
void invert_all(std::span<uint256> numbers);
/// a + b mod n for a, b below n.
[[nodiscard]] uint256 add(const uint256& a, const uint256& b) noexcept;
/// Any number mod n.
[[nodiscard]] uint256 reduce(const uint256& a) noexcept;
/// In [1, n), as r and s of a signature must be.
[[nodiscard]] bool is_unit(const uint256& a) noexcept;
/// 1/a modulo a prime, for a below it; zero of zero.
[[nodiscard]] uint256 inverse(const uint256& a, const uint256& prime) noexcept;

/// k = first + second lambda mod n, both of at most 128 bits, negative ones in two's complement
/// (Gallant, Lambert, Vanstone: Faster Point Multiplication on Elliptic Curves with Efficient
/// Endomorphisms, 2001).
struct Halves {
    uint256 first;
    uint256 second;
};
[[nodiscard]] Halves split(const uint256& k) noexcept;

}  // namespace otento::crypto::scalar
