// Sums of multiples of points of secp256k1, one after the other, for machines without wide vectors.
// Nothing here is secret: the time depends on the input. Internal to crypto.
#pragma once

#include <common/base/uint256.hpp>
#include <common/crypto/secp256k1.hpp>
#include <common/crypto/secp256k1_scalar.hpp>

#include <span>

namespace otento::crypto::points {

/// factors.first R + factors.second lambda R + base G.
struct Sum {
    uint256 x;         ///< Of R, below the field's prime.
    bool odd = false;  ///< The y of R.
    scalar::Halves factors;
    uint256 base;
};

/// Whether this machine has the instructions (BMI2, ADX).
[[nodiscard]] bool available() noexcept;

constexpr size_t SUMS_MAX = 64;

/// @param in   At most SUMS_MAX; they share an inversion.
/// @param out  As many; empty where no such R exists, and where the sum met one of the cases that
///             the formulas leave out (the same point twice, a point and its negative).
void add_up(std::span<const Sum> in, MaybeHint* out);

}  // namespace otento::crypto::points
