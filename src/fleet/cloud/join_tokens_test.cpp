#include <fleet/cloud/join_tokens.hpp>

#include <common/aws/testing/fake_http.hpp>

#include <gtest/gtest.h>

namespace otento::cloud {
namespace {

class JoinTokensTest : public ::testing::Test {
  protected:
    aws::testing::FakeClock clock;
    aws::testing::FakeHttp http;
    aws::CredentialSource credentials{
        [](const std::string&) { return std::optional<std::string>("key"); }, clock, http};
    aws::Service secrets{SECRETS_MANAGER, {}, credentials, http, clock};
};

TEST_F(JoinTokensTest, lists_the_current_token_first_and_keeps_them_during_an_outage) {
    JoinTokens tokens({.token_secret = "arn"}, secrets);
    http.add_response(503, "");
    EXPECT_FALSE(tokens.list().has_value());
    http.add_response(200, R"({"NextToken":"n","Versions":[{"VersionId":"1","CreatedDate":1.1E9},)"
                           R"({"VersionId":"3","CreatedDate":1.3E9}]})");
    http.add_response(
        200,
        R"({"Versions":[{"VersionId":"2","CreatedDate":1.2E9,"VersionStages":["AWSCURRENT"]}]})");
    for (const char* token : {"current", "newer", "older"}) {
        http.add_response(200, std::string(R"({"SecretString":")") + token + "\"}");
    }
    const std::vector<std::string> expected{"current", "newer", "older"};
    EXPECT_EQ(*tokens.list(), expected);
    http.add_response(200, R"({"Versions":[{"VersionId":"1","CreatedDate":1}]})");
    EXPECT_EQ(*tokens.list(), std::vector<std::string>{"older"}) << "version 1 was fetched last";
    http.add_response(503, "");
    EXPECT_EQ(*tokens.list(), std::vector<std::string>{"older"});
}

TEST_F(JoinTokensTest, uses_the_token_from_the_environment_if_there_is_no_secret) {
    EXPECT_EQ(*JoinTokens({.token = "t"}, secrets).list(), std::vector<std::string>{"t"});
    EXPECT_TRUE(http.sent.empty());
}

}  // namespace
}  // namespace otento::cloud
