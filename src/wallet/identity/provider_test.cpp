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
        {.groups_claim = "cognito:groups"});
    ASSERT_TRUE(user) << user.error();
    EXPECT_EQ(user->subject, "aaaa-bbbb");
    EXPECT_EQ(user->name, "");
    EXPECT_EQ(user->email, "jane@example.com");
    EXPECT_EQ(user->email_verified, true);
    EXPECT_EQ(user->groups, (std::vector<std::string>{"office", "x"}));
    for (const char* invalid : {"", "{}", "[]", R"({"sub":""})", R"({"sub":null})"}) {
        EXPECT_FALSE(read_identity_claims(invalid, {})) << invalid;
    }
}

Identity identity_with(const std::string& claims, const std::string& groups_claim = "groups") {
    return read_identity_claims(R"({"sub":"s",)" + claims + "}", {.groups_claim = groups_claim})
        .value();
}

TEST(Identity, tells_an_unverified_address_from_a_missing_claim) {
    EXPECT_EQ(identity_with(R"("email":"a@x")").email_verified, std::nullopt);
    EXPECT_EQ(identity_with(R"("email_verified":null)").email_verified, std::nullopt);
    EXPECT_EQ(identity_with(R"("email_verified":"true")").email_verified, true);
    EXPECT_EQ(identity_with(R"("email_verified":"false")").email_verified, false);
    EXPECT_EQ(identity_with(R"("xms_edov":true)").email_verified, true);
    EXPECT_EQ(identity_with(R"("xms_edov":false)").email_verified, false);
    const std::string google = R"("iss":"https://accounts.google.com","email_verified":true,)";
    EXPECT_EQ(identity_with(google + R"("email":"a@x","hd":"x")").email_verified, true);
    EXPECT_EQ(identity_with(google + R"("email":"a@gmail.com")").email_verified, true);
    EXPECT_EQ(identity_with(google + R"("email":"a@x")").email_verified, false);
}

TEST(Identity, reads_groups_in_the_form_of_each_provider) {
    EXPECT_TRUE(identity_with(R"("groups":["/office"])").is_in_group("office"));
    EXPECT_TRUE(identity_with(R"("groups":"office")").is_in_group("/office"));
    EXPECT_FALSE(identity_with(R"("groups":["/sales/office"])").is_in_group("office"));
    EXPECT_FALSE(identity_with(R"("groups":[""])").is_in_group(""));
    EXPECT_TRUE(
        identity_with(R"("realm_access":{"roles":["a"]})", "realm_access.roles").is_in_group("a"));
    EXPECT_TRUE(
        identity_with(R"("https://x.example/g":["a"])", "https://x.example/g").is_in_group("a"));
    EXPECT_FALSE(identity_with(R"("realm_access":5)", "realm_access.roles").groups);
    EXPECT_TRUE(identity_with(R"("groups":[])").groups);
    EXPECT_FALSE(identity_with(R"("_claim_names":{"groups":"src1"})").groups) << "group overage";
}

TEST(Identity, takes_a_missing_groups_claim_as_the_provider_means_it) {
    const ProviderOptions omits{.omits_empty_groups = true};
    EXPECT_FALSE(read_identity_claims(R"({"sub":"s"})", {}, true)->groups);
    EXPECT_TRUE(identity_with(R"("a":1)", "cognito:groups").groups);
    EXPECT_TRUE(read_identity_claims(R"({"sub":"s"})", omits, true)->groups);
    EXPECT_FALSE(read_identity_claims(R"({"sub":"s"})", omits, false)->groups) << "an access token";
    EXPECT_FALSE(read_identity_claims(R"({"sub":"s","hasgroups":true})", omits, true)->groups);
}

TEST(Identity, rejects_the_token_of_an_application_that_is_not_listed) {
    const ProviderOptions options{.client = "wallet", .other_clients = {"app"}};
    for (const std::string claim : {"azp", "client_id", "cid", "appid"}) {
        for (const std::string client : {"wallet", "app", "lunch"}) {
            const std::string token = R"({"sub":"s",")" + claim + R"(":")" + client + R"("})";
            EXPECT_EQ(read_identity_claims(token, options).has_value(), client != "lunch") << token;
        }
    }
}

TEST(Identity, takes_a_missing_address_from_the_configured_claim) {
    const ProviderOptions options{.email_claim = "upn"};
    EXPECT_EQ(read_identity_claims(R"({"sub":"s","upn":"a@x"})", options)->email, "a@x");
    EXPECT_EQ(read_identity_claims(R"({"sub":"s","upn":"a@x","email":"b@x"})", options)->email,
              "b@x");
    EXPECT_EQ(identity_with(R"("upn":"a@x")").email, "");
}

TEST(Identity, url_encodes_text) {
    EXPECT_EQ(url_encode("a b&c=山~"), "a%20b%26c%3D%E5%B1%B1~");
}

TEST(Provider, names_an_unreachable_provider) {
    const SystemClock clock;
    Provider provider({.issuer = "http://127.0.0.1:1", .client = "wallet"}, clock);
    const auto url = provider.login_url("s", "x");
    ASSERT_FALSE(url);
    EXPECT_NE(url.error().english().find("127.0.0.1:1"), std::string::npos);
}

}  // namespace
}  // namespace otento::identity
