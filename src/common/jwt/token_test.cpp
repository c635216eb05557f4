#include <common/jwt/token.hpp>

#include <common/jwt/sign.hpp>
#include <common/jwt/testing/tokens.hpp>

#include <gtest/gtest.h>

namespace otento::jwt {
namespace {

std::string encode(std::string_view text) {
    return to_base64url(BytesView(reinterpret_cast<const uint8_t*>(text.data()), text.size()));
}

std::string make(std::string_view header, std::string_view claims) {
    return encode(header) + "." + encode(claims) + ".AAAA";
}

TEST(Token, is_made_as_another_library_makes_it) {
    Bytes secret;
    for (uint8_t byte = 0; byte < 32; ++byte) {
        secret.push_back(byte);
    }
    EXPECT_EQ(make_token(secret, 1'800'000'000), testing::HS256);
}

TEST(Token, is_parsed_into_its_parts) {
    const Token token = read_token(testing::RS256).value();
    EXPECT_EQ(token.algorithm, "RS256");
    EXPECT_EQ(token.key_id, "r1");
    EXPECT_EQ(token.claims.issuer, "https://login.example");
    EXPECT_EQ(token.claims.subject, "operator");
    EXPECT_EQ(token.claims.audience, (std::vector<std::string>{"wallet", "ledger"}));
    EXPECT_EQ(token.claims.issued_at, 1'800'000'000);
    EXPECT_EQ(token.claims.expires_at, 1'800'003'600);
    EXPECT_EQ(token.claims.not_before, std::nullopt);
    EXPECT_EQ(token.signature.size(), 256u);
}

TEST(Token, may_name_one_audience_and_parts_of_seconds) {
    const Token token = read_token(make("{}", R"({"aud":"ledger","iat":5.75})")).value();
    EXPECT_EQ(token.claims.audience, std::vector<std::string>{"ledger"});
    const Token access =
        read_token(make("{}", R"({"client_id":"wallet","token_use":"access"})")).value();
    EXPECT_EQ(access.claims.audience, std::vector<std::string>{"wallet"});
    EXPECT_EQ(token.claims.issued_at, 5);
}

TEST(Token, a_malformed_token_is_rejected_with_the_cause) {
    const auto error = [](const std::string& text) {
        const auto token = read_token(text);
        return token ? "understood" : token.error();
    };
    EXPECT_NE(error("").find("three parts"), std::string::npos);
    EXPECT_NE(error("a.b").find("three parts"), std::string::npos);
    EXPECT_NE(error("a.b.c.d").find("three parts"), std::string::npos);
    EXPECT_NE(error("!.e30.").find("header"), std::string::npos);
    EXPECT_NE(error(make("{}", "[]")).find("payload"), std::string::npos);
    EXPECT_NE(error(make("{}", R"({"exp":"tomorrow"})")).find("'exp' is not a Unix timestamp"),
              std::string::npos);
    EXPECT_NE(error(make("{}", R"({"exp":99999999999999999999})")).find("'exp'"),
              std::string::npos);
    EXPECT_NE(error(make(R"({"crit":["b64"]})", "{}")).find("critical"), std::string::npos);
    EXPECT_NE(error("e30.e30.=").find("signature"), std::string::npos);
    EXPECT_NE(error(std::string(TOKEN_BYTES_MAX + 1, 'a')).find("too long"), std::string::npos);
}

}  // namespace
}  // namespace otento::jwt
