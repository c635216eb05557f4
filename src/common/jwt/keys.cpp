#include <common/jwt/keys.hpp>

#include <common/base/assert.hpp>
#include <common/base/base64.hpp>
#include <common/jsonrpc/json.hpp>
#include <common/jwt/sign.hpp>

#include <openssl/core_names.h>
#include <openssl/crypto.h>
#include <openssl/ecdsa.h>
#include <openssl/evp.h>
#include <openssl/param_build.h>

#include <array>

namespace otento::jwt {

struct Keys::Key {
    std::string algorithm;
    std::string id;
    Bytes secret;  ///< The shared secret of an HS256 key; otherwise empty.
    std::unique_ptr<EVP_PKEY, decltype(&EVP_PKEY_free)> verifier{nullptr, EVP_PKEY_free};
};

namespace {

using jsonrpc::Value;
using Number = std::unique_ptr<BIGNUM, decltype(&BN_free)>;
using KeyPtr = std::shared_ptr<const Keys::Key>;

constexpr size_t SECRET_BYTES_MIN = 32;
constexpr int RSA_BITS_MIN = 2048;  // RFC 7518 section 3.3.
constexpr int RSA_BITS_MAX = 8192;  // Verification time grows with the square of the key size.
constexpr size_t P256_BYTES = 32;
constexpr size_t ED25519_BYTES = 32;
constexpr jsonrpc::ParseLimits JWKS_LIMITS{
    .depth_max = 16, .values_max = 1u << 14, .bytes_max = 1u << 20};

Number to_number(const Bytes& bytes) {
    return {BN_bin2bn(bytes.data(), static_cast<int>(bytes.size()), nullptr), BN_free};
}

std::optional<Bytes> field_of(Value key, std::string_view name) {
    const auto value = key.find(name);
    return value && value->is_string() ? from_base64url(value->text()) : std::nullopt;
}

std::string_view string_member(Value key, std::string_view name) {
    const auto value = key.find(name);
    return value && value->is_string() ? value->text() : std::string_view();
}

/// Builds an OpenSSL public key of `type` from the parameters that `fill` adds. Returns null if
/// OpenSSL rejects them.
template <typename Fill>
EVP_PKEY* make_public_key(const char* type, const Fill& fill) {
    const std::unique_ptr<OSSL_PARAM_BLD, decltype(&OSSL_PARAM_BLD_free)> builder(
        OSSL_PARAM_BLD_new(), OSSL_PARAM_BLD_free);
    if (!builder || !fill(builder.get())) {
        return nullptr;
    }
    const std::unique_ptr<OSSL_PARAM, decltype(&OSSL_PARAM_free)> parameters(
        OSSL_PARAM_BLD_to_param(builder.get()), OSSL_PARAM_free);
    const std::unique_ptr<EVP_PKEY_CTX, decltype(&EVP_PKEY_CTX_free)> context(
        EVP_PKEY_CTX_new_from_name(nullptr, type, nullptr), EVP_PKEY_CTX_free);
    EVP_PKEY* key = nullptr;
    const bool made =
        parameters && context && EVP_PKEY_fromdata_init(context.get()) == 1 &&
        EVP_PKEY_fromdata(context.get(), &key, EVP_PKEY_PUBLIC_KEY, parameters.get()) == 1;
    return made ? key : nullptr;
}

EVP_PKEY* rsa_key(Value key) {
    const auto modulus = field_of(key, "n");
    const auto exponent = field_of(key, "e");
    if (!modulus || !exponent || exponent->size() > 4) {
        return nullptr;
    }
    const Number n = to_number(*modulus);
    const Number e = to_number(*exponent);
    if (!n || !e || BN_num_bits(n.get()) < RSA_BITS_MIN || BN_num_bits(n.get()) > RSA_BITS_MAX) {
        return nullptr;
    }
    return make_public_key("RSA", [&](OSSL_PARAM_BLD* builder) {
        return OSSL_PARAM_BLD_push_BN(builder, OSSL_PKEY_PARAM_RSA_N, n.get()) == 1 &&
               OSSL_PARAM_BLD_push_BN(builder, OSSL_PKEY_PARAM_RSA_E, e.get()) == 1;
    });
}

EVP_PKEY* p256_key(Value key) {
    const auto x = field_of(key, "x");
    const auto y = field_of(key, "y");
    if (string_member(key, "crv") != "P-256" || !x || !y || x->size() != P256_BYTES ||
        y->size() != P256_BYTES) {
        return nullptr;
    }
    Bytes point{0x04};  // The prefix of an uncompressed point.
    point.insert(point.end(), x->begin(), x->end());
    point.insert(point.end(), y->begin(), y->end());
    return make_public_key("EC", [&](OSSL_PARAM_BLD* builder) {
        return OSSL_PARAM_BLD_push_utf8_string(builder, OSSL_PKEY_PARAM_GROUP_NAME, "prime256v1",
                                               0) == 1 &&
               OSSL_PARAM_BLD_push_octet_string(builder, OSSL_PKEY_PARAM_PUB_KEY, point.data(),
                                                point.size()) == 1;
    });
}

/// Reads an Ed25519 key (RFC 8037 section 2).
EVP_PKEY* ed25519_key(Value key) {
    const auto x = field_of(key, "x");
    if (string_member(key, "crv") != "Ed25519" || !x || x->size() != ED25519_BYTES) {
        return nullptr;
    }
    return EVP_PKEY_new_raw_public_key(EVP_PKEY_ED25519, nullptr, x->data(), x->size());
}

/// Parses one JSON Web Key. Returns null if it is malformed, is not a signing key or uses an
/// unsupported algorithm.
KeyPtr read_key(Value key) {
    const std::string_view type = string_member(key, "kty");
    const std::string_view use = string_member(key, "use");
    const std::string_view algorithm = string_member(key, "alg");
    const std::string_view ours = type == "RSA"   ? "RS256"
                                  : type == "EC"  ? "ES256"
                                  : type == "OKP" ? "EdDSA"
                                                  : "";
    if (ours.empty() || (!use.empty() && use != "sig") ||
        (!algorithm.empty() && algorithm != ours)) {
        return nullptr;
    }
    auto out = std::make_shared<Keys::Key>();
    out->algorithm = ours;
    out->id = string_member(key, "kid");
    out->verifier.reset(type == "RSA"  ? rsa_key(key)
                        : type == "EC" ? p256_key(key)
                                       : ed25519_key(key));
    return out->verifier ? out : nullptr;
}

bool hmac_matches(const Token& token, const Bytes& secret) {
    const Bytes wanted = hmac_sha256(secret, bytes_of(token.signed_part));
    return token.signature.size() == wanted.size() &&
           CRYPTO_memcmp(token.signature.data(), wanted.data(), wanted.size()) == 0;
}

/// Converts a token's ECDSA signature, which is r followed by s (RFC 7518 section 3.4), to the DER
/// form that OpenSSL needs.
Bytes to_der(const Bytes& signature) {
    if (signature.size() != 2 * P256_BYTES) {
        return {};
    }
    const std::unique_ptr<ECDSA_SIG, decltype(&ECDSA_SIG_free)> pair(ECDSA_SIG_new(),
                                                                     ECDSA_SIG_free);
    BIGNUM* r = BN_bin2bn(signature.data(), P256_BYTES, nullptr);
    BIGNUM* s = BN_bin2bn(signature.data() + P256_BYTES, P256_BYTES, nullptr);
    if (!pair || ECDSA_SIG_set0(pair.get(), r, s) != 1) {
        BN_free(r);
        BN_free(s);
        return {};
    }
    unsigned char* der = nullptr;
    const int size = i2d_ECDSA_SIG(pair.get(), &der);
    Bytes out(der, der + std::max(size, 0));
    OPENSSL_free(der);
    return out;
}

bool signature_matches(const Token& token, const Keys::Key& key) {
    if (key.algorithm == "HS256") {
        return hmac_matches(token, key.secret);
    }
    const Bytes signature = key.algorithm == "ES256" ? to_der(token.signature) : token.signature;
    const std::unique_ptr<EVP_MD_CTX, decltype(&EVP_MD_CTX_free)> context(EVP_MD_CTX_new(),
                                                                          EVP_MD_CTX_free);
    // EdDSA hashes the message itself.
    const EVP_MD* const digest = key.algorithm == "EdDSA" ? nullptr : EVP_sha256();
    return context && !signature.empty() &&
           EVP_DigestVerifyInit(context.get(), nullptr, digest, nullptr, key.verifier.get()) == 1 &&
           EVP_DigestVerify(context.get(), signature.data(), signature.size(),
                            reinterpret_cast<const unsigned char*>(token.signed_part.data()),
                            token.signed_part.size()) == 1;
}

}  // namespace

Keys::Keys(std::vector<std::shared_ptr<const Key>> keys) : keys_(std::move(keys)) {}

Keys Keys::shared_secret(Bytes secret) {
    ASSERT(secret.size() >= SECRET_BYTES_MIN);
    auto key = std::make_shared<Key>();
    key->algorithm = "HS256";
    key->secret = std::move(secret);
    return Keys({std::move(key)});
}

Result<Keys, std::string> Keys::published(std::string_view jwks) {
    const auto document = jsonrpc::parse(std::string(jwks), JWKS_LIMITS);
    const auto list = document ? document->root().find("keys") : std::nullopt;
    if (!list || !list->is_array()) {
        return Err("not a JSON Web Key Set: the document has no 'keys' list");
    }
    std::vector<KeyPtr> keys;
    for (const Value value : *list) {
        if (KeyPtr key = read_key(value)) {
            keys.push_back(std::move(key));
        }
    }
    if (keys.empty()) {
        return Err(
            "the key set has no key for RS256 (2048 bits or more), ES256 or EdDSA signatures");
    }
    return Keys(std::move(keys));
}

Keys::Verdict Keys::check(const Token& token) const {
    Verdict verdict = Verdict::unknown_key;
    for (const KeyPtr& key : keys_) {
        // Key IDs are compared only if both the key and the token have one.
        if (key->algorithm != token.algorithm ||
            (!key->id.empty() && !token.key_id.empty() && key->id != token.key_id)) {
            continue;
        }
        if (signature_matches(token, *key)) {
            return Verdict::good;
        }
        verdict = Verdict::forged;
    }
    return verdict;
}

}  // namespace otento::jwt
