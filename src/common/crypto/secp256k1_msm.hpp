// Multi-scalar multiplication on secp256k1 with Pippenger's bucket method. It handles all cases,
// including points that repeat or cancel. It is not constant-time, so it must not be used with
// secrets. Internal to crypto.
#pragma once

#include <common/crypto/secp256k1_curve.hpp>

#include <span>

#if defined(OTENTO_SECP256K1_X86)

namespace otento::crypto::points {

struct Term {
    Affine point;  ///< The point to multiply, which must be on the secp256k1 curve.
    /// The point's multiplier, in two's complement; 128 bits of magnitude at most.
    uint256 factor;
};

/// Returns the sum of factor * point over all terms. The result's z is zero if the sum is the point
/// at infinity.
[[nodiscard]] Point multiply_and_add(std::span<const Term> terms);

}  // namespace otento::crypto::points

#endif
