// A key that stays where it is kept and works there: in AWS KMS ("kms:KEY"), or on a PKCS#11 token
// ("pkcs11:token=…;object=…", RFC 7512).
#pragma once

#include <common/base/bytes.hpp>
#include <common/base/result.hpp>
#include <common/crypto/secp256k1.hpp>

#include <memory>
#include <string>
#include <string_view>

namespace otento::custody {

/// One thread. Errors are sentences.
class DeviceKey {
  public:
    enum class Use {
        sign,  ///< A pair on the curve secp256k1.
        seal,  ///< A symmetric one.
    };

    DeviceKey() = default;
    DeviceKey(const DeviceKey&) = delete;
    DeviceKey& operator=(const DeviceKey&) = delete;
    virtual ~DeviceKey() = default;

    /// Makes it if it is missing and the place lets us.
    [[nodiscard]] virtual Result<void, std::string> prepare(Use use) = 0;

    [[nodiscard]] virtual Result<crypto::PublicKey, std::string> public_key() = 0;
    [[nodiscard]] virtual Result<crypto::Signature, std::string> sign(const Hash& digest) = 0;

    [[nodiscard]] virtual Result<Bytes, std::string> seal(BytesView plain) = 0;
    [[nodiscard]] virtual Result<Bytes, std::string> open(BytesView sealed) = 0;
};

[[nodiscard]] bool is_device_key(std::string_view name) noexcept;
[[nodiscard]] Result<std::unique_ptr<DeviceKey>, std::string> open_device_key(
    const std::string& name);

// The kinds, for open_device_key.
[[nodiscard]] Result<std::unique_ptr<DeviceKey>, std::string> open_kms_key(const std::string& name);
[[nodiscard]] Result<std::unique_ptr<DeviceKey>, std::string> open_pkcs11_key(
    const std::string& name);

/// What devices leave to us: the low one of the two values of s, which alone ledgers take (EIP-2),
/// and the parity by which the signature leads back to the key.
[[nodiscard]] Result<crypto::Signature, std::string> finish_signature(const uint256& r,
                                                                      const uint256& s,
                                                                      const Hash& digest,
                                                                      const crypto::PublicKey& key);

/// What KMS gives for a signature and for a key, in DER.
[[nodiscard]] Result<crypto::Signature, std::string> read_kms_signature(
    BytesView der, const Hash& digest, const crypto::PublicKey& key);
[[nodiscard]] Result<crypto::PublicKey, std::string> read_kms_key(BytesView der);

}  // namespace otento::custody
