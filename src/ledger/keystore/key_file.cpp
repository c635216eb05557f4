#include <ledger/keystore/key_file.hpp>

#include <common/base/ascii.hpp>
#include <common/base/hex.hpp>
#include <common/base/random.hpp>
#include <common/crypto/keccak.hpp>
#include <common/crypto/secp256k1.hpp>
#include <ledger/config/genesis_values.hpp>
#include <ledger/config/spelling.hpp>
#include <ledger/keystore/scrypt.hpp>

#include <fmt/core.h>
#include <openssl/crypto.h>
#include <openssl/evp.h>
#include <utf8proc.h>

#include <algorithm>
#include <array>
#include <bit>
#include <charconv>
#include <cstdlib>
#include <memory>

namespace otento::keystore {
namespace {

using config::Error;
using config::JsonInput;

constexpr size_t SALT_BYTES_MAX = 1024;
constexpr size_t DERIVED_BYTES = 32;
constexpr size_t DERIVED_BYTES_MAX = 128;
constexpr uint32_t SCRYPT_R = 8;
constexpr uint64_t SCRYPT_MEMORY_MAX = uint64_t{1} << 30;
constexpr uint64_t SCRYPT_PASSES_MAX = 64;
constexpr uint64_t PBKDF2_ROUNDS_MAX = 50'000'000;
constexpr size_t AES_BLOCK_BYTES = 16;

/// A member that must be there.
Result<JsonInput, Error> member(const JsonInput& object, std::string_view name) {
    const auto found = object.find(name);
    if (!found || found->is_null()) {
        return Err(
            object.error(fmt::format("'{}' is missing: this is not a version 3 key file", name)));
    }
    return *found;
}

/// A name of something, in any case.
Result<void, Error> want_word(const JsonInput& value, std::string_view word) {
    if (!equal_ignoring_case(value.text(), word)) {
        return Err(value.error(fmt::format("\"{}\" is not supported, only {}", value.text(), word) +
                               config::spelling_hint(value.text())));
    }
    return {};
}

/// A whole number, in quotes or not: 8, 8.0, "8".
Result<uint64_t, Error> number(const JsonInput& object, std::string_view name, uint64_t least,
                               uint64_t most) {
    TRY(const JsonInput value, member(object, name));
    const std::string_view text = value.text();
    const size_t point = std::min(text.find('.'), text.size());
    uint64_t out = 0;
    const auto [end, error] = std::from_chars(text.data(), text.data() + point, out);
    if (error == std::errc::invalid_argument || end != text.data() + point ||
        text.find_first_not_of(".0", point) != std::string_view::npos) {
        return Err(value.error("expected a whole number" + config::spelling_hint(text)));
    }
    if (least == most && (error != std::errc{} || out != least)) {
        return Err(value.error(
            fmt::format("this key file field must be {}: other values are not supported", least)));
    }
    if (error != std::errc{} || out > most) {
        return Err(
            value.error(fmt::format("this key derivation parameter is above {}: decrypting this "
                                    "key file would need too much memory or time",
                                    most)));
    }
    if (out < least) {
        return Err(value.error(fmt::format("this key file parameter must be at least {}", least)));
    }
    return out;
}

/// Hex with or without 0x.
Result<Bytes, Error> bytes(const JsonInput& object, std::string_view name, size_t least,
                           size_t most) {
    TRY(const JsonInput value, member(object, name));
    auto out = value.is_string() ? from_hex(value.text()) : std::nullopt;
    if (!out || out->size() < least || out->size() > most) {
        return Err(value.error(fmt::format("expected {} bytes in hexadecimal digits",
                                           least == most ? std::to_string(most)
                                                         : fmt::format("{} to {}", least, most)) +
                               config::spelling_hint(value.text())));
    }
    return *std::move(out);
}

Result<Bytes, Error> derive(const JsonInput& crypto, std::string_view password) {
    TRY(const JsonInput kdf, member(crypto, "kdf"));
    TRY(const JsonInput params, member(crypto, "kdfparams"));
    TRY(const Bytes salt, bytes(params, "salt", 0, SALT_BYTES_MAX));
    TRY(const uint64_t size, number(params, "dklen", DERIVED_BYTES, DERIVED_BYTES_MAX));
    Bytes out(size);
    if (equal_ignoring_case(kdf.text(), "pbkdf2")) {
        TRY(const JsonInput prf, member(params, "prf"));
        TRY_VOID(want_word(prf, "hmac-sha256"));
        TRY(const uint64_t rounds, number(params, "c", 1, PBKDF2_ROUNDS_MAX));
        pbkdf2(password, salt, static_cast<uint32_t>(rounds), out);
        return out;
    }
    TRY_VOID(want_word(kdf, "scrypt"));
    TRY(const uint64_t r, number(params, "r", 1, SCRYPT_MEMORY_MAX / 128 / 2));
    TRY(const uint64_t n, number(params, "n", 2, SCRYPT_MEMORY_MAX / 128 / r));
    TRY(const uint64_t p,
        number(params, "p", 1, std::min(SCRYPT_PASSES_MAX, SCRYPT_MEMORY_MAX / 128 / r)));
    if (!std::has_single_bit(n)) {
        return Err(params.error("the key file's scrypt parameter n must be a power of two"));
    }
    scrypt(password, salt, n, static_cast<uint32_t>(r), static_cast<uint32_t>(p), out);
    return out;
}

/// AES-128-CTR, both ways. `key` and `iv` have 16 bytes.
Bytes crypt(BytesView key, BytesView iv, BytesView in) {
    const std::unique_ptr<EVP_CIPHER_CTX, void (*)(EVP_CIPHER_CTX*)> context(EVP_CIPHER_CTX_new(),
                                                                             EVP_CIPHER_CTX_free);
    Bytes out(in.size());
    int written = 0;
    const bool done =
        context != nullptr &&
        EVP_EncryptInit_ex(context.get(), EVP_aes_128_ctr(), nullptr, key.data(), iv.data()) == 1 &&
        EVP_EncryptUpdate(context.get(), out.data(), &written, in.data(),
                          static_cast<int>(in.size())) == 1;
    ASSERT(done);
    return out;
}

Hash mac_of(BytesView derived, BytesView ciphertext) {
    Bytes content = to_bytes(derived.subspan(16, 16));
    append(content, ciphertext);
    return crypto::keccak256(content);
}

/// Returns `password` in Unicode Normalization Form KC, or unchanged if it is not UTF-8.
std::string nfkc_of(std::string_view password) {
    utf8proc_uint8_t* mapped = nullptr;
    const utf8proc_ssize_t size = utf8proc_map(
        bytes_of(password).data(), static_cast<utf8proc_ssize_t>(password.size()), &mapped,
        // NOLINTNEXTLINE(clang-analyzer-optin.core.EnumCastOutOfRange): the enumerators are flags.
        static_cast<utf8proc_option_t>(UTF8PROC_STABLE | UTF8PROC_COMPOSE | UTF8PROC_COMPAT));
    if (size < 0) {
        return std::string(password);
    }
    std::string out(mapped, mapped + size);
    OPENSSL_cleanse(mapped, static_cast<size_t>(size));
    std::free(mapped);
    return out;
}

}  // namespace

Result<Address, Error> key_file_address(std::string_view json, const std::string& name) {
    TRY(const config::JsonDocument document, config::parse_json(std::string(json), {.name = name}));
    TRY(const JsonInput address, member(document.root(), "address"));
    return config::address_of(address);
}

Result<Hash, Error> decrypt_key_file(std::string_view json, std::string_view password,
                                     const std::string& name) {
    TRY(const config::JsonDocument document, config::parse_json(std::string(json), {.name = name}));
    TRY_VOID(number(document.root(), "version", 3, 3));
    TRY(const JsonInput crypto, member(document.root(), "crypto"));
    TRY(const JsonInput cipher, member(crypto, "cipher"));
    TRY_VOID(want_word(cipher, "aes-128-ctr"));
    TRY(const Bytes ciphertext, bytes(crypto, "ciphertext", 1, Hash::SIZE));
    TRY(const JsonInput parameters, member(crypto, "cipherparams"));
    TRY(const Bytes iv, bytes(parameters, "iv", AES_BLOCK_BYTES, AES_BLOCK_BYTES));
    TRY(const Bytes mac, bytes(crypto, "mac", Hash::SIZE, Hash::SIZE));
    const auto fits = [&](BytesView key) {
        return CRYPTO_memcmp(mac_of(key, ciphertext).data(), mac.data(), Hash::SIZE) == 0;
    };
    TRY(Bytes derived, derive(crypto, password));
    if (!fits(derived)) {
        // geth uses a password's bytes as they are, whereas ethers converts it to NFKC first.
        if (const std::string normalised = nfkc_of(password); normalised != password) {
            TRY(derived, derive(crypto, normalised));
        }
    }
    if (!fits(derived)) {
        return Err(Error{std::string(WRONG_PASSWORD)});
    }
    const Bytes plain = crypt(BytesView{derived}.first(AES_BLOCK_BYTES), iv, ciphertext);
    return Hash::right_aligned(plain);
}

std::string encrypt_key_file(const Hash& secret_key, std::string_view password, ScryptCost cost) {
    const auto public_key = crypto::public_key(secret_key);
    ASSERT(public_key.has_value());
    std::array<uint8_t, 32> salt{};
    std::array<uint8_t, AES_BLOCK_BYTES> iv{};
    std::array<uint8_t, 16> id{};
    secure_random(salt);
    secure_random(iv);
    secure_random(id);
    id[6] = static_cast<uint8_t>((id[6] & 0x0f) | 0x40);  // RFC 4122: version 4,
    id[8] = static_cast<uint8_t>((id[8] & 0x3f) | 0x80);  // variant 1.
    Bytes derived(DERIVED_BYTES);
    scrypt(password, salt, cost.n, SCRYPT_R, cost.p, derived);
    const Bytes ciphertext = crypt(BytesView{derived}.first(AES_BLOCK_BYTES), iv, secret_key);
    const std::string uuid = to_hex(BytesView{id});
    return fmt::format(
        "{{\"address\":\"{}\",\"crypto\":{{\"cipher\":\"aes-128-ctr\",\"ciphertext\":\"{}\","
        "\"cipherparams\":{{\"iv\":\"{}\"}},\"kdf\":\"scrypt\",\"kdfparams\":{{\"dklen\":{},"
        "\"n\":{},\"p\":{},\"r\":{},\"salt\":\"{}\"}},\"mac\":\"{}\"}},"
        "\"id\":\"{}-{}-{}-{}-{}\",\"version\":3}}",
        to_hex(crypto::address_of(*public_key)), to_hex(ciphertext), to_hex(BytesView{iv}),
        DERIVED_BYTES, cost.n, cost.p, SCRYPT_R, to_hex(BytesView{salt}),
        to_hex(mac_of(derived, ciphertext)), uuid.substr(0, 8), uuid.substr(8, 4),
        uuid.substr(12, 4), uuid.substr(16, 4), uuid.substr(20));
}

}  // namespace otento::keystore
