#include <wallet/custody/device_key.hpp>

#include <fmt/format.h>

namespace otento::custody {

bool is_device_key(std::string_view name) noexcept {
    return name.starts_with("kms:") || name.starts_with("pkcs11:");
}

Result<std::unique_ptr<DeviceKey>, std::string> open_device_key(const std::string& name) {
    if (!is_device_key(name)) {
        return Err(fmt::format(
            "{} is not a valid key name: expected kms:KEY or pkcs11:token=TOKEN;object=KEY", name));
    }
    return name.starts_with("kms:") ? open_kms_key(name) : open_pkcs11_key(name);
}

Result<crypto::Signature, std::string> finish_signature(const uint256& r, const uint256& s,
                                                        const Hash& digest,
                                                        const crypto::PublicKey& key) {
    crypto::Signature out{.r = r, .s = s};
    if (out.s > crypto::SECP256K1_N_HALF) {
        out.s = crypto::SECP256K1_N - out.s;
    }
    for (const bool odd : {false, true}) {
        out.y_parity = odd;
        if (crypto::recover(digest, out) == key) {
            return out;
        }
    }
    return Err(std::string(
        "the KMS or PKCS#11 device returned a signature that does not match the key's public key"));
}

}  // namespace otento::custody
