// Keys that never leave the device that holds them: AWS KMS ("kms:KEY") or a PKCS#11 token
// ("pkcs11:token=...;object=...", RFC 7512).
#pragma once

#include <common/base/bytes.hpp>
#include <common/base/result.hpp>
#include <common/crypto/secp256k1.hpp>

#include <memory>
#include <string>
#include <string_view>

namespace otento::custody {

/// A key in AWS KMS or on a PKCS#11 token, which signs or encrypts on request. Not thread-safe.
class DeviceKey {
  public:
    enum class Use {
        sign,  ///< A secp256k1 key pair for signing.
        seal,  ///< A symmetric key for encryption.
    };

    DeviceKey() = default;
    DeviceKey(const DeviceKey&) = delete;
    DeviceKey& operator=(const DeviceKey&) = delete;
    virtual ~DeviceKey() = default;

    /// Creates the key on a PKCS#11 token if it does not exist. Does nothing for KMS keys.
    [[nodiscard]] virtual Result<void, std::string> prepare(Use use) = 0;

    /// Returns the public key of this KMS or PKCS#11 signing key.
    [[nodiscard]] virtual Result<crypto::PublicKey, std::string> public_key() = 0;
    /// Signs a 32-byte digest on the device.
    [[nodiscard]] virtual Result<crypto::Signature, std::string> sign(const Hash& digest) = 0;

    /// Encrypts data with a symmetric key.
    [[nodiscard]] virtual Result<Bytes, std::string> seal(BytesView plain) = 0;
    /// Decrypts data that seal() produced.
    [[nodiscard]] virtual Result<Bytes, std::string> open(BytesView sealed) = 0;
};

/// Returns true if `name` starts with "kms:" or "pkcs11:".
[[nodiscard]] bool is_device_key(std::string_view name) noexcept;
/// Opens the KMS or PKCS#11 key that `name` identifies.
[[nodiscard]] Result<std::unique_ptr<DeviceKey>, std::string> open_device_key(
    const std::string& name);

/// Opens an AWS KMS key. `name` has the form "kms:KEY".
[[nodiscard]] Result<std::unique_ptr<DeviceKey>, std::string> open_kms_key(const std::string& name);
/// Logs in to a PKCS#11 token and opens the key that the URI `name` identifies.
[[nodiscard]] Result<std::unique_ptr<DeviceKey>, std::string> open_pkcs11_key(
    const std::string& name);

/// Turns a device's ECDSA pair (r, s) into an Ethereum signature. Normalizes s to the lower half of
/// the curve order (EIP-2) and finds the parity that recovers `key`. Fails if neither parity does.
[[nodiscard]] Result<crypto::Signature, std::string> finish_signature(const uint256& r,
                                                                      const uint256& s,
                                                                      const Hash& digest,
                                                                      const crypto::PublicKey& key);

/// Decodes a DER signature from KMS and converts it to an Ethereum signature of `digest` by `key`.
[[nodiscard]] Result<crypto::Signature, std::string> read_kms_signature(
    BytesView der, const Hash& digest, const crypto::PublicKey& key);
/// Decodes a DER public key from KMS. Fails unless it is a secp256k1 key.
[[nodiscard]] Result<crypto::PublicKey, std::string> read_kms_key(BytesView der);

}  // namespace otento::custody
