#include <wallet/identity/provider.hpp>

#include <gtest/gtest.h>

namespace otento::identity {
namespace {

TEST(Identity, is_read_from_token_claims) {
    // The claims of a Cognito user pool's token, shortened.
    const auto user = read_identity_claims(
        R"({"sub":"aaaa-bbbb","cognito:groups":["office","x"],"email_verified":true,)"
        R"("iss":"https://cognito-idp.us-west-2.amazonaws.com/us-west-2_example",)"
        R"("email":"jane@example.com"})",
        "cognito:groups");
    ASSERT_TRUE(user) << user.error();
    EXPECT_EQ(user->subject, "aaaa-bbbb");
    EXPECT_EQ(user->name, "jane@example.com");
    EXPECT_TRUE(user->email_verified);
    EXPECT_EQ(user->groups, (std::vector<std::string>{"office", "x"}));
    for (const char* invalid : {"", "{}", "[]", R"({"sub":""})", R"({"sub":null})"}) {
        EXPECT_FALSE(read_identity_claims(invalid, "groups")) << invalid;
    }
}

TEST(Identity, url_encodes_text) {
    EXPECT_EQ(url_encode("a b&c=山~"), "a%20b%26c%3D%E5%B1%B1~");
}

TEST(Provider, names_an_unreachable_provider) {
    const SystemClock clock;
    Provider provider({.issuer = "http://127.0.0.1:1", .client = "wallet"}, clock);
    const auto url = provider.login_url("s", "x");
    ASSERT_FALSE(url);
    EXPECT_NE(url.error().find("127.0.0.1:1"), std::string::npos);
}

}  // namespace
}  // namespace otento::identity
