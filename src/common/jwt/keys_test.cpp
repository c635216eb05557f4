#include <common/jwt/keys.hpp>

#include <common/base/base64.hpp>
#include <common/jwt/testing/tokens.hpp>

#include <gtest/gtest.h>

#include <numeric>

namespace otento::jwt {
namespace {

using Verdict = Keys::Verdict;

Verdict check(const Keys& keys, std::string_view token) {
    return keys.check(read_token(token).value());
}

Keys secret_from(uint8_t first) {
    Bytes secret(32);
    std::iota(secret.begin(), secret.end(), first);
    return Keys::shared_secret(secret);
}

TEST(Keys, verify_signatures_with_published_keys) {
    const Keys keys = Keys::published(testing::JWKS).value();
    EXPECT_EQ(check(keys, testing::RS256), Verdict::good);
    EXPECT_EQ(check(keys, testing::RS256_WITHOUT_KEY_ID), Verdict::good);
    EXPECT_EQ(check(keys, testing::ES256), Verdict::good);
    EXPECT_EQ(check(keys, testing::ES256_OF_UNKNOWN_KEY), Verdict::forged);
    EXPECT_EQ(check(keys, testing::RS256_OF_SMALL_KEY), Verdict::unknown_key);
}

TEST(Keys, verify_ed25519_signatures) {
    // Node.js's crypto module created the key and the token.
    const std::string x = R"(","x":"Psncp0kq4vBq1EgAHsNmOwMD43hu2AQenIAC_A0emWU"}]})";
    const Keys keys = Keys::published(R"({"keys":[{"kty":"OKP","crv":"Ed25519)" + x).value();
    Token token = read_token(
                      "eyJhbGciOiJFZERTQSJ9.eyJpYXQiOjE4MDAwMDAwMDB9.m0xgPr5eEPTgoRwwbRY5C_"
                      "EysG7zSZi153QW_cdpLVrYyZZCeolUU6znZvOjWHRi_8JsVCCa5M_cnmY8GGLABQ")
                      .value();
    EXPECT_EQ(keys.check(token), Verdict::good);
    token.signature[0] ^= 1;
    EXPECT_EQ(keys.check(token), Verdict::forged);
    EXPECT_EQ(check(keys, testing::ES256), Verdict::unknown_key);
    EXPECT_FALSE(Keys::published(R"({"keys":[{"kty":"OKP","crv":"X25519)" + x));
}

TEST(Keys, decide_the_algorithm_and_not_the_token) {
    const Keys keys = Keys::published(testing::JWKS).value();
    EXPECT_EQ(check(keys, testing::HS256_OF_PUBLIC_KEY), Verdict::unknown_key);
    EXPECT_EQ(check(keys, testing::UNSIGNED), Verdict::unknown_key);
    EXPECT_EQ(check(secret_from(0), testing::UNSIGNED), Verdict::unknown_key);
    EXPECT_EQ(check(secret_from(0), testing::RS256), Verdict::unknown_key);
}

TEST(Keys, verify_signatures_with_a_secret) {
    EXPECT_EQ(check(secret_from(0), testing::HS256), Verdict::good);
    EXPECT_EQ(check(secret_from(1), testing::HS256), Verdict::forged);
}

TEST(Keys, notice_every_changed_byte) {
    const Keys published = Keys::published(testing::JWKS).value();
    for (const auto& [keys, token] :
         {std::pair(published, testing::ES256), std::pair(secret_from(0), testing::HS256)}) {
        Token changed = read_token(token).value();
        for (uint8_t& byte : changed.signature) {
            byte ^= 1;
            EXPECT_EQ(keys.check(changed), Verdict::forged);
            byte ^= 1;
        }
        changed.signature.pop_back();
        EXPECT_EQ(keys.check(changed), Verdict::forged);
        changed.signature.clear();
        EXPECT_EQ(keys.check(changed), Verdict::forged);
    }
}

TEST(Keys, say_what_is_wrong_with_a_key_set) {
    EXPECT_NE(Keys::published("<html>").error().find("no 'keys' list"), std::string::npos);
    EXPECT_NE(Keys::published(R"({"keys":{}})").error().find("no 'keys' list"), std::string::npos);
    for (const char* useless : {R"({"keys":[]})", R"({"keys":[1,null,{"kty":"RSA"}]})",
                                R"({"keys":[{"kty":"EC","crv":"P-256","x":"AA","y":"AA"}]})"}) {
        EXPECT_NE(Keys::published(useless).error().find("has no key for RS256"), std::string::npos);
    }
}

TEST(Keys, take_no_point_that_is_not_on_the_curve) {
    const std::string one = to_base64url(Bytes(32, 1));
    EXPECT_FALSE(Keys::published(R"({"keys":[{"kty":"EC","crv":"P-256","x":")" + one +
                                 R"(","y":")" + one + R"("}]})"));
}

}  // namespace
}  // namespace otento::jwt
