#include <wallet/custody/device_key.hpp>

#include <common/base/hex.hpp>

#include <gtest/gtest.h>

namespace otento::custody {
namespace {

// A public key and its signature of 32 bytes of 0x07, generated with Python's cryptography 42.
constexpr std::string_view KEY =
    "3056301006072a8648ce3d020106052b8104000a034200049377c312145a5afb911bf9e8c067bcf6094c533603"
    "687850df502b61290bbf5e742ba607d6ae1fc82dcccb176e7c8f9bdc7bb61e3ab527cecaf6144b679779fb";
constexpr std::string_view SIGNATURE =
    "3045022015a1d8379799d3ea14d97a1aa1b2190ed1a7e077b02ac44bd1bbf64db23e2a3b022100e01cb587ffcb"
    "5bda07f31d2691c3222134cadfc7700c0c9dbd942a006ec76c44";

TEST(Kms, converts_signatures_to_ethereum_form) {
    Hash digest;
    digest.bytes.fill(7);
    const auto key = read_kms_key(*from_hex(KEY));
    ASSERT_TRUE(key) << key.error();
    const auto signature = read_kms_signature(*from_hex(SIGNATURE), digest, *key);
    ASSERT_TRUE(signature) << signature.error();
    EXPECT_LE(signature->s, crypto::SECP256K1_N_HALF);
    EXPECT_EQ(crypto::recover(digest, *signature), *key);
    digest.bytes[0] = 8;
    EXPECT_FALSE(read_kms_signature(*from_hex(SIGNATURE), digest, *key))
        << "the signature belongs to another digest";
    EXPECT_FALSE(read_kms_signature({}, digest, *key));
    EXPECT_FALSE(read_kms_key({}));
    EXPECT_FALSE(read_kms_key(*from_hex(SIGNATURE)));
}

TEST(Kms, rejects_a_key_name_without_a_known_prefix) {
    EXPECT_EQ(open_device_key("x").error(),
              "x is not a valid key name: expected kms:KEY or pkcs11:token=TOKEN;object=KEY");
}

}  // namespace
}  // namespace otento::custody
