// Batch verification of ECDSA signatures for which both coordinates of the point R are known
// (Antipa et al., Accelerated Verification of ECDSA Signatures, 2005). It uses the small exponents
// test (Bellare, Garay and Rabin, Fast Batch Verification for Modular Exponentiation and Digital
// Signatures, 1998). See docs/internals/adr/0019-sender-hints.md. Internal to crypto.
#pragma once

#include <common/crypto/secp256k1.hpp>

namespace otento::crypto::points {

/// Checks a batch of recovery hints, each of which claims a signature's public key and nonce point.
/// Returns true if all supplied hints are correct. The check is randomised and misses a wrong hint
/// with probability 2^-128. Call it only if uses_hints() is true.
[[nodiscard]] bool verify_batch(std::span<const SignedHash> in, std::span<const MaybeHint> hints);

}  // namespace otento::crypto::points
