// Encrypts account keys for storage in the database.
#pragma once

#include <common/base/bytes.hpp>
#include <common/base/result.hpp>

#include <string>
#include <string_view>

namespace otento::custody {

/// Encrypts private keys with AES-256-GCM under the master key. The owner's ID is authenticated
/// with each key, so a key cannot be moved to another account.
class Vault {
  public:
    explicit Vault(const Hash& master) : master_(master) {}

    /// Encrypts `key` for `owner` and returns the IV, ciphertext and tag in hexadecimal.
    [[nodiscard]] std::string seal(const Hash& key, std::string_view owner) const;
    /// Decrypts a key that seal() encrypted. Fails if the owner or the master key differs.
    [[nodiscard]] Result<Hash, std::string> open(std::string_view sealed,
                                                 std::string_view owner) const;
    /// Derives a secp256k1 private key from the master key and `label` with HMAC-SHA-256.
    [[nodiscard]] Hash derive_key(std::string_view label) const;

  private:
    Hash master_;
};

}  // namespace otento::custody
