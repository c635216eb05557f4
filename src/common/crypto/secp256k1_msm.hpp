// Multi-scalar multiplication on secp256k1 by Pippenger's buckets. No case is left out: points may
// repeat and cancel. Not for secrets. Internal to crypto.
#pragma once

#include <common/crypto/secp256k1_curve.hpp>

#include <span>

#if defined(OTENTO_SECP256K1_X86)

namespace otento::crypto::points {

struct Term {
    Affine point;    ///< On the curve.
    uint256 factor;  ///< Of two's complement and at most 128 bits.
};

/// The sum of the products; its z is zero if that is the point at infinity.
[[nodiscard]] Point multiply_and_add(std::span<const Term> terms);

}  // namespace otento::crypto::points

#endif
