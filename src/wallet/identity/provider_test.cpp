#include <wallet/identity/provider.hpp>

#include <gtest/gtest.h>

namespace otento::identity {
namespace {

TEST(Identity, is_what_the_token_says) {
    // The claims of a Cognito user pool's token, shortened.
    const auto somebody = read_identity_claims(
        R"({"sub":"aaaa-bbbb","cognito:groups":["office","x"],"email_verified":true,)"
        R"("iss":"https://cognito-idp.us-west-2.amazonaws.com/us-west-2_example",)"
        R"("email":"jane@example.com"})",
        "cognito:groups");
    ASSERT_TRUE(somebody) << somebody.error();
    EXPECT_EQ(somebody->subject, "aaaa-bbbb");
    EXPECT_EQ(somebody->name, "jane@example.com");
    EXPECT_TRUE(somebody->email_is_proven);
    EXPECT_EQ(somebody->groups, (std::vector<std::string>{"office", "x"}));
    for (const char* nobody : {"", "{}", "[]", R"({"sub":""})", R"({"sub":null})"}) {
        EXPECT_FALSE(read_identity_claims(nobody, "groups")) << nobody;
    }
}

TEST(Identity, is_escaped_for_urls) {
    EXPECT_EQ(escaped("a b&c=山~"), "a%20b%26c%3D%E5%B1%B1~");
}

TEST(Provider, says_when_it_is_not_there) {
    const SystemClock clock;
    Provider provider({.issuer = "http://127.0.0.1:1", .client = "wallet"}, clock);
    const auto url = provider.log_in_url("s", "x");
    ASSERT_FALSE(url);
    EXPECT_NE(url.error().find("127.0.0.1:1"), std::string::npos);
}

}  // namespace
}  // namespace otento::identity
