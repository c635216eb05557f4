#include <common/jwt/authorizer.hpp>

#include <common/base/clock.hpp>
#include <common/jwt/testing/tokens.hpp>

#include <gtest/gtest.h>

#include <numeric>

namespace otento::jwt {
namespace {

constexpr uint64_t ISSUED_AT = 1'800'000'000;
constexpr uint64_t EXPIRES_AT = 1'800'003'600;

class ManualClock final : public Clock {
  public:
    [[nodiscard]] uint64_t monotonic_ns() const noexcept override { return unix_ns(); }
    [[nodiscard]] uint64_t unix_ns() const noexcept override { return now_s * NS_PER_SECOND; }
    uint64_t now_s = ISSUED_AT;
};

struct AuthorizerTest : ::testing::Test {
    Authorizer make(Rules rules = {}) {
        return {[this]() -> Result<Keys, std::string> {
                    ++reads;
                    return away ? Result<Keys, std::string>(Err(std::string("provider is away")))
                                : Keys::published(jwks);
                },
                std::move(rules), clock};
    }
    static std::string bearer(std::string_view token) { return "Bearer " + std::string(token); }

    ManualClock clock;
    std::string jwks{testing::JWKS};
    bool away = false;
    int reads = 0;
};

TEST_F(AuthorizerTest, accepts_tokens_with_the_right_time_issuer_and_audience) {
    Authorizer gate = make({.issuer = "https://login.example", .audience = "ledger"});
    EXPECT_EQ(gate.rejection(bearer(testing::RS256)), "");
    EXPECT_EQ(gate.rejection("bearer " + std::string(testing::ES256)), "");
    EXPECT_NE(gate.rejection(bearer(testing::ES256_OF_UNKNOWN_KEY)), "");
    clock.now_s = EXPIRES_AT + 61;
    EXPECT_EQ(gate.rejection(bearer(testing::RS256)), "the token has expired");
    clock.now_s = ISSUED_AT - 61;
    EXPECT_EQ(
        gate.rejection(bearer(testing::RS256)),
        "the token is not valid yet: check that the clocks of the client and the server agree");
}

TEST_F(AuthorizerTest, rejects_tokens_for_another_issuer_or_audience) {
    EXPECT_EQ(make({.issuer = "https://evil.example"}).rejection(bearer(testing::RS256)),
              "the token has the wrong issuer ('iss' claim)");
    EXPECT_EQ(make({.audience = "ledge"}).rejection(bearer(testing::RS256)),
              "the token has the wrong audience ('aud' claim)");
}

TEST_F(AuthorizerTest, says_what_a_header_lacks) {
    Authorizer gate = make();
    for (const char* header : {"", "Bearer", "Basic dXNlcjpwYXNz"}) {
        EXPECT_EQ(gate.rejection(header), "missing token: send 'Authorization: Bearer TOKEN'");
    }
    EXPECT_NE(gate.rejection("Bearer x").find("malformed token"), std::string::npos);
}

TEST_F(AuthorizerTest, a_token_without_expiry_is_valid_for_a_minute) {
    Bytes secret(32);
    std::iota(secret.begin(), secret.end(), uint8_t{0});
    Authorizer gate([&]() -> Result<Keys, std::string> { return Keys::shared_secret(secret); }, {},
                    clock);
    EXPECT_EQ(gate.rejection(bearer(testing::HS256)), "");
    clock.now_s += 60;
    EXPECT_EQ(gate.rejection(bearer(testing::HS256)), "");
    clock.now_s += 1;
    EXPECT_NE(gate.rejection(bearer(testing::HS256)).find("stale"), std::string::npos);
}

TEST_F(AuthorizerTest, an_unknown_key_id_reloads_the_keys_at_a_limited_rate) {
    jwks = R"({"keys":[{"kty":"EC","crv":"P-256","kid":"old"}]})";
    Authorizer gate = make();
    EXPECT_NE(gate.key_error(), "");
    jwks = testing::JWKS;
    EXPECT_NE(gate.rejection(bearer(testing::RS256)), "") << "read a moment ago";
    clock.now_s += 60;
    EXPECT_EQ(gate.rejection(bearer(testing::RS256)), "");
    EXPECT_EQ(gate.key_error(), "");
    EXPECT_EQ(reads, 2);
    for (int i = 0; i < 10; ++i) {
        EXPECT_NE(gate.rejection(bearer(testing::RS256_OF_SMALL_KEY)), "");
    }
    EXPECT_EQ(reads, 2);
}

TEST_F(AuthorizerTest, loaded_keys_stay_valid_while_the_provider_is_down) {
    Authorizer gate = make();
    away = true;
    clock.now_s += 3'601;
    EXPECT_EQ(gate.rejection(bearer(testing::RS256)), "");
    EXPECT_EQ(reads, 2);
    EXPECT_EQ(gate.key_error(), "provider is away");
}

TEST_F(AuthorizerTest, withdrawn_keys_are_forgotten) {
    Authorizer gate = make();
    jwks = R"({"keys":[)" + jwks.substr(jwks.find(R"(,{"kty":"EC")") + 1);  // Without "r1".
    EXPECT_EQ(gate.rejection(bearer(testing::RS256)), "");
    clock.now_s += 3'601;
    EXPECT_NE(gate.rejection(bearer(testing::RS256)).find("unknown key"), std::string::npos);
}

}  // namespace
}  // namespace otento::jwt
