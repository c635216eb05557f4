// Batch verification of ECDSA signatures whose points R are known whole (Antipa and others:
// Accelerated Verification of ECDSA Signatures, 2005), by the small exponents test (Bellare, Garay,
// Rabin: Fast Batch Verification for Modular Exponentiation and Digital Signatures, 1998).
// docs/adr/0019. Internal to crypto.
#pragma once

#include <common/crypto/secp256k1.hpp>

namespace otento::crypto::points {

/// Whether each hint that is there is what recovery of its signature gives. True ones always pass;
/// with a false one among them the chance is 2^-128, drawn anew for each call.
/// Only where uses_hints().
[[nodiscard]] bool verify_batch(std::span<const SignedHash> in, std::span<const MaybeHint> hints);

}  // namespace otento::crypto::points
