#include <common/tlog/keys.hpp>

#include <common/base/base64.hpp>
#include <common/base/hex.hpp>
#include <common/base/utf8.hpp>
#include <common/crypto/precompiles.hpp>
#include <common/tlog/lines.hpp>

#include <openssl/crypto.h>
#include <openssl/err.h>
#include <openssl/evp.h>
#include <openssl/kdf.h>

#include <memory>

namespace otento::tlog {
namespace {

constexpr std::string_view SIGNER_KEY_PREFIX = "PRIVATE+KEY+";
constexpr std::string_view MEMBER_SEED_INFO = "otento checkpoint v1";

using OwnedKey = std::unique_ptr<EVP_PKEY, decltype(&EVP_PKEY_free)>;
using OwnedDigestContext = std::unique_ptr<EVP_MD_CTX, decltype(&EVP_MD_CTX_free)>;

OwnedKey private_key_of(const Seed& seed) {
    OwnedKey key(EVP_PKEY_new_raw_private_key(EVP_PKEY_ED25519, nullptr, seed.data(), Seed::SIZE),
                 EVP_PKEY_free);
    ASSERT(key != nullptr);
    return key;
}

/// Returns whether `code` is an ASCII control character or has the Unicode property White_Space.
bool is_space_or_control(char32_t code) {
    return code <= U' ' || code == 0x85 || code == 0xa0 || code == 0x1680 ||
           (code >= 0x2000 && code <= 0x200a) || code == 0x2028 || code == 0x2029 ||
           code == 0x202f || code == 0x205f || code == 0x3000;
}

Bytes typed_key(KeyType type, const FixedBytes<32>& key) {
    Bytes out(1 + key.size(), static_cast<uint8_t>(type));
    std::ranges::copy(key, out.begin() + 1);
    return out;
}

std::string format_key_fields(const VerifierKey& key, const FixedBytes<32>& material) {
    FixedBytes<sizeof(uint32_t)> id;
    store_be(id.data(), key.id());
    return key.name + '+' + to_hex(id) + '+' + to_base64(typed_key(key.type, material));
}

/// The fields that the text forms of public and private keys share.
struct KeyFields {
    std::string name;
    uint32_t id = 0;
    KeyType type = KeyType::log;
    FixedBytes<32> material;
};

Result<KeyFields, Error> parse_key_fields(std::string_view text) {
    constexpr size_t ID_DIGITS = 2 * sizeof(uint32_t);
    const size_t name_end = text.find('+');
    if (name_end == std::string_view::npos ||
        text.find('+', name_end + 1) != name_end + 1 + ID_DIGITS) {
        return malformed("the key does not have the form NAME+ID+BASE64");
    }
    const std::string_view name = text.substr(0, name_end);
    const auto id = fixed_from_hex<sizeof(uint32_t)>(text.substr(name_end + 1, ID_DIGITS));
    const auto bytes = from_base64(text.substr(name_end + ID_DIGITS + 2));
    if (!is_key_name(name) || !id || !bytes || bytes->empty()) {
        return malformed("the key's name, ID or base64 data is invalid");
    }
    const auto type = static_cast<KeyType>(bytes->front());
    if ((type != KeyType::log && type != KeyType::cosigner) || bytes->size() != 1 + Seed::SIZE) {
        return malformed("the key is not an Ed25519 key of type 0x01 or 0x04");
    }
    return KeyFields{std::string(name), load_be<uint32_t>(id->data()), type,
                     FixedBytes<32>::from(BytesView(*bytes).subspan(1))};
}

}  // namespace

bool is_key_name(std::string_view name) {
    if (name.empty() || name.size() > KEY_NAME_BYTES_MAX) {
        return false;
    }
    while (!name.empty()) {
        const Utf8Character character = first_character(name);
        if (character.size == 0 || character.code == U'+' || is_space_or_control(character.code)) {
            return false;
        }
        name.remove_prefix(character.size);
    }
    return true;
}

uint32_t VerifierKey::id() const {
    const std::string input = name + '\n' + std::string(as_text(typed_key(type, public_key)));
    return load_be<uint32_t>(crypto::sha256(bytes_of(input)).data());
}

bool VerifierKey::verifies(std::string_view message, const Ed25519Signature& signature) const {
    const OwnedKey key(EVP_PKEY_new_raw_public_key(EVP_PKEY_ED25519, nullptr, public_key.data(),
                                                   public_key.size()),
                       EVP_PKEY_free);
    const OwnedDigestContext context(EVP_MD_CTX_new(), EVP_MD_CTX_free);
    const bool valid =
        key && context &&
        EVP_DigestVerifyInit(context.get(), nullptr, nullptr, nullptr, key.get()) == 1 &&
        EVP_DigestVerify(context.get(), signature.data(), signature.size(),
                         bytes_of(message).data(), message.size()) == 1;
    // An error left in this thread's queue would be attributed to its next TLS operation.
    ERR_clear_error();
    return valid;
}

std::string format_verifier_key(const VerifierKey& key) {
    return format_key_fields(key, key.public_key);
}

Result<VerifierKey, Error> parse_verifier_key(std::string_view text) {
    if (text.starts_with(SIGNER_KEY_PREFIX)) {
        return malformed("the key is a private key, but a verifier key is required");
    }
    TRY(KeyFields fields, parse_key_fields(text));
    VerifierKey key{std::move(fields.name), fields.type, fields.material};
    if (key.id() != fields.id) {
        return malformed("the key's ID does not match its name and public key");
    }
    return key;
}

SignerKey::SignerKey(std::string name, KeyType type, const Seed& seed)
    : seed_(seed), verifier_{std::move(name), type, {}} {
    ASSERT(is_key_name(verifier_.name));
    size_t size = verifier_.public_key.size();
    const int status = EVP_PKEY_get_raw_public_key(private_key_of(seed_).get(),
                                                   verifier_.public_key.data(), &size);
    ASSERT(status == 1);
}

SignerKey::~SignerKey() {
    OPENSSL_cleanse(seed_.data(), Seed::SIZE);
}

Ed25519Signature SignerKey::sign(std::string_view message) const {
    const OwnedKey key = private_key_of(seed_);
    const OwnedDigestContext context(EVP_MD_CTX_new(), EVP_MD_CTX_free);
    Ed25519Signature signature;
    size_t size = signature.size();
    const bool done =
        context && EVP_DigestSignInit(context.get(), nullptr, nullptr, nullptr, key.get()) == 1 &&
        EVP_DigestSign(context.get(), signature.data(), &size, bytes_of(message).data(),
                       message.size()) == 1;
    ASSERT(done);
    return signature;
}

std::string format_signer_key(const SignerKey& key) {
    return std::string(SIGNER_KEY_PREFIX) + format_key_fields(key.verifier(), key.seed());
}

Result<SignerKey, Error> parse_signer_key(std::string_view text) {
    if (!text.starts_with(SIGNER_KEY_PREFIX)) {
        return malformed("the private key does not begin with PRIVATE+KEY+");
    }
    TRY(KeyFields fields, parse_key_fields(text.substr(SIGNER_KEY_PREFIX.size())));
    SignerKey key(std::move(fields.name), fields.type, fields.material);
    if (key.verifier().id() != fields.id) {
        return malformed("the private key's ID does not match its name and seed");
    }
    return key;
}

Seed derive_member_seed(BytesView node_key) {
    const std::unique_ptr<EVP_PKEY_CTX, decltype(&EVP_PKEY_CTX_free)> context(
        EVP_PKEY_CTX_new_id(EVP_PKEY_HKDF, nullptr), EVP_PKEY_CTX_free);
    Seed seed;
    size_t size = seed.size();
    const bool done = context && EVP_PKEY_derive_init(context.get()) == 1 &&
                      EVP_PKEY_CTX_set_hkdf_md(context.get(), EVP_sha256()) == 1 &&
                      EVP_PKEY_CTX_set1_hkdf_key(context.get(), node_key.data(),
                                                 static_cast<int>(node_key.size())) == 1 &&
                      EVP_PKEY_CTX_add1_hkdf_info(context.get(), bytes_of(MEMBER_SEED_INFO).data(),
                                                  static_cast<int>(MEMBER_SEED_INFO.size())) == 1 &&
                      EVP_PKEY_derive(context.get(), seed.data(), &size) == 1;
    ASSERT(done);
    return seed;
}

}  // namespace otento::tlog
