// secp256k1 signatures and keys, by libsecp256k1; recovery, of which a ledger does most, faster
// where the machine allows.
#pragma once

#include <common/base/bytes.hpp>
#include <common/base/uint256.hpp>

#include <optional>
#include <span>

namespace otento::crypto {

using PublicKey = FixedBytes<64>;  ///< Uncompressed x||y, without the leading 04.

struct Signature {
    uint256 r;
    uint256 s;
    bool y_parity = false;
};

/// r, s and the parity of y as one byte, as node keys' seals carry them.
using EncodedSignature = FixedBytes<65>;
[[nodiscard]] EncodedSignature encode_signature(const Signature& signature) noexcept;
/// Empty for a last byte above 1; r and s are not looked at.
[[nodiscard]] std::optional<Signature> decode_signature(const EncodedSignature& in) noexcept;

/// Order of the group, and half of it (EIP-2: s above is refused from Homestead on).
extern const uint256 SECP256K1_N;
extern const uint256 SECP256K1_N_HALF;

/// Public key that signed `hash`; empty for r or s out of [1, n) and for points that do not exist.
/// s may be high; callers apply EIP-2.
[[nodiscard]] std::optional<PublicKey> recover(const Hash& hash,
                                               const Signature& signature) noexcept;
/// The same by libsecp256k1 alone: what the other ways are judged by, and a measure of machines.
[[nodiscard]] std::optional<PublicKey> recover_by_library(const Hash& hash,
                                                          const Signature& signature) noexcept;
struct SignedHash {
    Hash hash;
    Signature signature;
};
/// Of many: twice as fast as by the library, on machines with AVX-512 IFMA five times.
/// @param out  As many.
void recover_many(std::span<const SignedHash> in, std::optional<PublicKey>* out);

/// What a recovery has worked out. With it, others check many signatures at once in a fraction of
/// the time; nobody has to believe it.
struct RecoveryHint {
    PublicKey key;
    Hash r_y;  ///< The y of the point whose x is the signature's r.
    friend bool operator==(const RecoveryHint&, const RecoveryHint&) = default;
};
using MaybeHint = std::optional<RecoveryHint>;
/// Whether this machine makes and uses hints (x86-64 with BMI2 and ADX).
[[nodiscard]] bool uses_hints() noexcept;
/// Fewer are not worth a check on any machine.
inline constexpr size_t HINTS_MIN = 16;
/// The keys of recover_many(), whatever the hints say.
/// @param hints  As many. Afterwards they are true ones, or empty where none could be made.
/// @return  How many recoveries they have spared.
size_t recover_hinted(std::span<const SignedHash> in, std::span<MaybeHint> hints,
                      std::optional<PublicKey>* out);
/// How many of `count` signatures a thread should take at a time, if `hinted` have a hint.
[[nodiscard]] size_t recovery_piece(size_t count, size_t hinted) noexcept;

/// Low-s, deterministic (RFC 6979). Empty for an invalid key.
[[nodiscard]] std::optional<Signature> sign(const Hash& hash, const Hash& secret_key) noexcept;
/// ECDSA check against a known key (s may be high); false on anything malformed.
[[nodiscard]] bool verify(const Hash& hash, const Signature& signature,
                          const PublicKey& key) noexcept;
[[nodiscard]] std::optional<PublicKey> public_key(const Hash& secret_key) noexcept;
/// Low 20 bytes of keccak256(x||y).
[[nodiscard]] Address address_of(const PublicKey& key) noexcept;
[[nodiscard]] Hash generate_secret_key() noexcept;

}  // namespace otento::crypto
