// The Ed25519 keys of logs and cosigners, and their text forms (c2sp.org/signed-note v1.0.0).
#pragma once

#include <common/base/bytes.hpp>
#include <common/base/result.hpp>
#include <common/tlog/error.hpp>

#include <string>
#include <string_view>

namespace otento::tlog {

/// Maximum length of a key name, in bytes.
inline constexpr size_t KEY_NAME_BYTES_MAX = 1024;

/// The signature type byte of a key.
enum class KeyType : uint8_t {
    log = 0x01,       ///< Signs the text of a note.
    cosigner = 0x04,  ///< Signs a checkpoint and a time (c2sp.org/tlog-cosignature v1.0.1).
};

using Seed = FixedBytes<32>;  ///< An Ed25519 private key (RFC 8032 section 5.1.5).
using Ed25519Signature = FixedBytes<64>;

/// Returns whether `name` is UTF-8 of 1 to KEY_NAME_BYTES_MAX bytes without spaces, control
/// characters and plus signs.
[[nodiscard]] bool is_key_name(std::string_view name);

/// A named public key, also called a vkey.
struct VerifierKey {
    std::string name;
    KeyType type = KeyType::log;
    FixedBytes<32> public_key;

    /// Returns the key ID, with which each signature of this key begins.
    [[nodiscard]] uint32_t id() const;
    /// Returns whether `signature` is this key's plain Ed25519 signature of `message`.
    [[nodiscard]] bool verifies(std::string_view message, const Ed25519Signature& signature) const;

    friend bool operator==(const VerifierKey&, const VerifierKey&) = default;
};

/// Returns `<name>+<key ID in hex>+<base64 of type and public key>`.
[[nodiscard]] std::string format_verifier_key(const VerifierKey& key);
[[nodiscard]] Result<VerifierKey, Error> parse_verifier_key(std::string_view text);

/// A named private key. Any thread may use it.
class SignerKey {
  public:
    /// @param name  Must satisfy is_key_name().
    SignerKey(std::string name, KeyType type, const Seed& seed);
    SignerKey(const SignerKey&) = default;
    SignerKey& operator=(const SignerKey&) = default;
    SignerKey(SignerKey&&) = default;
    SignerKey& operator=(SignerKey&&) = default;
    ~SignerKey();

    [[nodiscard]] const VerifierKey& verifier() const noexcept { return verifier_; }
    [[nodiscard]] const Seed& seed() const noexcept { return seed_; }
    /// Returns the plain Ed25519 signature of `message`. note.hpp builds signature lines.
    [[nodiscard]] Ed25519Signature sign(std::string_view message) const;

  private:
    Seed seed_;
    VerifierKey verifier_;
};

/// Returns `PRIVATE+KEY+<name>+<key ID in hex>+<base64 of type and seed>`, the form that Go's
/// package golang.org/x/mod/sumdb/note uses.
[[nodiscard]] std::string format_signer_key(const SignerKey& key);
/// Parses a result of format_signer_key(). An error never contains a part of `text`.
[[nodiscard]] Result<SignerKey, Error> parse_signer_key(std::string_view text);

/// Derives the seed with which a member cosigns from its 32-byte node key: HKDF-SHA256 (RFC 5869)
/// with an empty salt and the info "otento checkpoint v1".
[[nodiscard]] Seed derive_member_seed(BytesView node_key);

}  // namespace otento::tlog
