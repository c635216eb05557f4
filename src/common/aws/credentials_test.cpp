#include <common/aws/credentials.hpp>
#include <common/aws/testing/fake_http.hpp>

#include <gtest/gtest.h>

#include <unistd.h>
#include <cstdio>
#include <fstream>

namespace otento::aws {
namespace {

using testing::FakeClock;
using testing::FakeHttp;

class CredentialsTest : public ::testing::Test {
  protected:
    CredentialsTest()
        : file_(::testing::TempDir() + "otento_aws_credentials_" + std::to_string(getpid())) {
        std::remove(file_.c_str());
        variables = {{"HOME", "/nonexistent"}, {"AWS_SHARED_CREDENTIALS_FILE", file_}};
    }
    ~CredentialsTest() override { std::remove(file_.c_str()); }

    void write_file(std::string_view text) const { std::ofstream(file_) << text; }
    Environment environment() const {
        return [this](const std::string& name) -> std::optional<std::string> {
            const auto found = variables.find(name);
            return found == variables.end() ? std::nullopt : std::optional(found->second);
        };
    }
    std::string found() {
        CredentialSource source(environment(), clock, http);
        const auto out = source.get();
        return out ? out->access_key_id + " " + out->secret_access_key + " " + out->session_token
                   : "error: " + out.error();
    }

    std::map<std::string, std::string> variables;
    FakeClock clock;
    FakeHttp http;

  private:
    const std::string file_;
};

TEST_F(CredentialsTest, follow_the_aws_lookup_order) {
    EXPECT_NE(found().find("no AWS credentials found"), std::string::npos);
    variables["AWS_CONTAINER_CREDENTIALS_FULL_URI"] = "http://127.0.0.1:1/role?a=b";
    http.add_response(200, R"({"AccessKeyId":"C","SecretAccessKey":"c","Token":"t"})");
    EXPECT_EQ(found(), "C c t");
    EXPECT_EQ(http.sent.back(), "GET http://127.0.0.1:1/role?a=b");
    write_file(
        "[other]\naws_access_key_id=X\n\n# mine\n[default]\r\naws_access_key_id = F\r\n"
        "AWS_SECRET_ACCESS_KEY=f=/+\r\n[last]\naws_access_key_id=L\naws_secret_access_key=l\n"
        "aws_session_token=s");
    EXPECT_EQ(found(), "F f=/+ ");
    variables["AWS_PROFILE"] = "last";
    EXPECT_EQ(found(), "L l s");
    variables["AWS_PROFILE"] = "other";
    EXPECT_NE(found().find("AWS_PROFILE is other"), std::string::npos) << "not somebody else's";
    variables["AWS_ACCESS_KEY_ID"] = "E";
    EXPECT_EQ(found(),
              "error: the AWS credentials are incomplete: AWS_ACCESS_KEY_ID is set, but "
              "AWS_SECRET_ACCESS_KEY is not; set both environment variables");
    variables["AWS_SECRET_ACCESS_KEY"] = "e";
    EXPECT_EQ(found(), "E e ");
}

TEST_F(CredentialsTest, from_a_container_are_renewed_before_they_expire) {
    variables["AWS_CONTAINER_CREDENTIALS_FULL_URI"] = "http://localhost/x";
    variables["AWS_CONTAINER_AUTHORIZATION_TOKEN"] = "secret";
    clock.now_s = 1798041909;  // 2026-12-23T16:05:09Z
    CredentialSource source(environment(), clock, http);
    const auto role = [](const std::string& id, const std::string& end) {
        return R"({"AccessKeyId":")" + id + R"(","SecretAccessKey":"s","Expiration":")" + end +
               R"("})";
    };
    http.add_response(200, role("A", "2026-12-23T17:00:00Z"));
    EXPECT_EQ(source.get()->access_key_id, "A");
    EXPECT_EQ(http.requests.back().headers, (Pairs{{"authorization", "secret"}}));
    EXPECT_EQ(source.get()->access_key_id, "A") << "without a question";
    clock.now_s += 50 * 60;
    http.add_response(500, "");
    EXPECT_EQ(source.get()->access_key_id, "A") << "they serve a little longer";
    http.add_response(200, role("B", "2026-12-23T23:00:00Z"));
    EXPECT_EQ(source.get()->access_key_id, "B");
    EXPECT_EQ(http.sent.size(), 3);
}

TEST_F(CredentialsTest, are_never_fetched_from_a_remote_host_without_tls) {
    for (const char* url : {"http://example.com/x", "http://127.0.0.1.example/", "ftp://localhost/",
                            "http://localhost@example.com/"}) {
        variables["AWS_CONTAINER_CREDENTIALS_FULL_URI"] = url;
        EXPECT_NE(found().find("without TLS only from this machine"), std::string::npos) << url;
    }
    EXPECT_TRUE(http.sent.empty());
}

TEST_F(CredentialsTest, region_comes_from_the_environment_or_the_profile) {
    EXPECT_EQ(find_region(environment()), std::nullopt);
    write_file("[default]\nregion = eu-west-1\n[profile last]\nregion=ap-northeast-1\n");
    variables["AWS_CONFIG_FILE"] = variables["AWS_SHARED_CREDENTIALS_FILE"];
    EXPECT_EQ(find_region(environment()), "eu-west-1");
    variables["AWS_PROFILE"] = "last";
    EXPECT_EQ(find_region(environment()), "ap-northeast-1");
    variables["AWS_REGION"] = "us-west-2";
    EXPECT_EQ(find_region(environment()), "us-west-2");
}

}  // namespace
}  // namespace otento::aws
