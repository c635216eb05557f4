// The ways in which recover() and recover_many() can go about it, for tests that compare them.
// Internal to crypto.
#pragma once

#include <common/crypto/secp256k1.hpp>

namespace otento::crypto {

enum class RecoveryPath : uint8_t {
    lanes,       ///< Eight at a time: AVX-512 F and IFMA.
    points,      ///< In groups, one after the other: BMI2 and ADX.
    one_by_one,  ///< By libsecp256k1.
};

[[nodiscard]] bool available(RecoveryPath path) noexcept;
/// @param path   Must be available.
/// @param hints  Null, or as many: written, not read.
void recover_many(RecoveryPath path, std::span<const SignedHash> in, std::optional<PublicKey>* out,
                  MaybeHint* hints = nullptr);

}  // namespace otento::crypto
