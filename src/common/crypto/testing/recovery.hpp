// What the unit test and the fuzz target ask of every way to recover keys.
#pragma once

#include <common/crypto/secp256k1_batch.hpp>
#include <common/crypto/secp256k1_paths.hpp>

#include <vector>

namespace otento::crypto::testing {

using Keys = std::vector<std::optional<PublicKey>>;

/// A way of this machine that gives other keys than `expected`, or hints that do not pass; empty if
/// there is none.
[[nodiscard]] inline std::optional<RecoveryPath> find_disagreement(std::span<const SignedHash> in,
                                                                   const Keys& expected) {
    for (const RecoveryPath path : {RecoveryPath::lanes, RecoveryPath::points}) {
        Keys out(in.size());
        if (available(path)) {
            std::vector<MaybeHint> hints(in.size());
            recover_many(path, in, out.data(), hints.data());
            if (out != expected || (uses_hints() && !points::verify_batch(in, hints))) {
                return path;
            }
        }
    }
    return std::nullopt;
}

}  // namespace otento::crypto::testing
