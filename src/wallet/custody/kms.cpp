// Keys in AWS KMS.
// https://docs.aws.amazon.com/kms/latest/APIReference/API_Operations.html
#include <wallet/custody/device_key.hpp>

#include <common/aws/service.hpp>
#include <common/base/base64.hpp>
#include <common/jsonrpc/response.hpp>
#include <common/jsonrpc/writer.hpp>

#include <openssl/bn.h>
#include <openssl/ecdsa.h>
#include <openssl/evp.h>

#include <algorithm>
#include <array>
#include <chrono>
#include <optional>
#include <thread>

namespace otento::custody {
namespace {

constexpr aws::ServiceName KMS{"kms", "KMS", "TrentService"};
/// The encryption context of the master key. KMS authenticates it with the ciphertext and records
/// it in CloudTrail. Stored ciphertexts and the key policy of the wallet's template depend on it.
constexpr std::string_view MASTER_KEY_CONTEXT = R"({"otento-wallet":"master-key"})";
/// The DER bytes that precede the curve point in a secp256k1 SubjectPublicKeyInfo (RFC 5480).
constexpr std::array<uint8_t, 24> KEY_PREFIX{0x30, 0x56, 0x30, 0x10, 0x06, 0x07, 0x2a, 0x86,
                                             0x48, 0xce, 0x3d, 0x02, 0x01, 0x06, 0x05, 0x2b,
                                             0x81, 0x04, 0x00, 0x0a, 0x03, 0x42, 0x00, 0x04};

uint256 number_of_bignum(const BIGNUM* number) {
    Bytes bytes(32);
    return BN_bn2binpad(number, bytes.data(), 32) == 32 ? uint256::from_be(bytes) : uint256{};
}

Result<Bytes, std::string> with_kms_message(Result<Bytes, aws::Failure> result) {
    if (!result) {
        return Err(std::string(result.error().text));
    }
    return *std::move(result);
}

class KmsKey final : public DeviceKey {
  public:
    explicit KmsKey(std::string key)
        : key_(std::move(key)),
          environment_(aws::process_environment()),
          http_(aws::make_http()),
          credentials_(environment_, clock_, *http_),
          service_(KMS,
                   {.region = aws::find_region(environment_).value_or("us-east-1"),
                    .endpoint = aws::find_endpoint(environment_, KMS),
                    .tries = 3,
                    .pause =
                        [](uint32_t ms) {
                            std::this_thread::sleep_for(std::chrono::milliseconds(ms));
                            return true;
                        }},
                   credentials_, *http_, clock_) {}

    /// Does nothing: the operator creates KMS keys, not the wallet.
    Result<void, std::string> prepare(Use) override { return {}; }

    Result<crypto::PublicKey, std::string> public_key() override {
        if (!point_) {
            TRY(const Bytes der, with_kms_message(call_kms("GetPublicKey", {}, "PublicKey")));
            TRY(point_, read_kms_key(der));
        }
        return *point_;
    }

    Result<crypto::Signature, std::string> sign(const Hash& digest) override {
        TRY(const crypto::PublicKey point, public_key());
        TRY(const Bytes der, with_kms_message(call_kms("Sign",
                                                       {{"Message", to_base64(digest)},
                                                        {"MessageType", "DIGEST"},
                                                        {"SigningAlgorithm", "ECDSA_SHA_256"}},
                                                       "Signature")));
        return read_kms_signature(der, digest, point);
    }

    Result<Bytes, std::string> seal(BytesView plain) override {
        return with_kms_message(call_kms("Encrypt", {{"Plaintext", to_base64(plain)}},
                                         "CiphertextBlob", MASTER_KEY_CONTEXT));
    }
    Result<Bytes, std::string> open(BytesView sealed) override {
        const aws::Pairs members{{"CiphertextBlob", to_base64(sealed)}};
        auto plain = call_kms("Decrypt", members, "Plaintext", MASTER_KEY_CONTEXT);
        // Release ec390ea encrypted its master keys without a context.
        if (!plain && plain.error().code == "InvalidCiphertextException") {
            plain = call_kms("Decrypt", members, "Plaintext");
        }
        return with_kms_message(std::move(plain));
    }

  private:
    /// Calls a KMS operation on this key and returns the base64-decoded response field `wanted`.
    /// `context` is the encryption context as a JSON object, or empty for none.
    Result<Bytes, aws::Failure> call_kms(std::string_view operation, const aws::Pairs& members,
                                         std::string_view wanted, std::string_view context = {}) {
        jsonrpc::Writer body;
        body.begin_object().key("KeyId").string(key_);
        for (const auto& [name, value] : members) {
            body.key(name).string(value);
        }
        if (!context.empty()) {
            body.key("EncryptionContext").raw(context);
        }
        TRY(const auto response, service_.call(operation, body.end_object().take()));
        return from_base64(jsonrpc::text_of(response.root(), wanted)).value_or(Bytes{});
    }

    const std::string key_;
    const SystemClock clock_;
    const aws::Environment environment_;
    std::unique_ptr<aws::Http> http_;
    aws::CredentialSource credentials_;
    aws::Service service_;
    std::optional<crypto::PublicKey> point_;
};

}  // namespace

Result<std::unique_ptr<DeviceKey>, std::string> open_kms_key(const std::string& name) {
    return std::make_unique<KmsKey>(name.substr(name.find(':') + 1));
}

Result<crypto::PublicKey, std::string> read_kms_key(BytesView der) {
    const bool is_secp256k1 = der.size() == KEY_PREFIX.size() + crypto::PublicKey::SIZE &&
                              std::ranges::equal(der.first(KEY_PREFIX.size()), KEY_PREFIX);
    return is_secp256k1
               ? Result<crypto::PublicKey, std::string>(
                     crypto::PublicKey::from(der.subspan(KEY_PREFIX.size())))
               : Err(std::string(
                     "the KMS key cannot sign transactions: its key spec must be ECC_SECG_P256K1"));
}

Result<crypto::Signature, std::string> read_kms_signature(BytesView der, const Hash& digest,
                                                          const crypto::PublicKey& key) {
    const unsigned char* at = der.data();
    const std::unique_ptr<ECDSA_SIG, decltype(&ECDSA_SIG_free)> pair(
        d2i_ECDSA_SIG(nullptr, &at, static_cast<long>(der.size())), ECDSA_SIG_free);
    return pair ? finish_signature(number_of_bignum(ECDSA_SIG_get0_r(pair.get())),
                                   number_of_bignum(ECDSA_SIG_get0_s(pair.get())), digest, key)
                : Err(std::string("KMS returned a signature that is not valid DER"));
}

}  // namespace otento::custody
