// Shell scripts stand in for a profile's credential_process and for the AWS CLI. PATH has only the
// test's own folder, so that no installed AWS CLI runs.
#include <common/aws/credential_process.hpp>
#include <common/aws/testing/fake_http.hpp>

#include <gtest/gtest.h>

#include <unistd.h>
#include <filesystem>
#include <fstream>
#include <map>

namespace otento::aws {
namespace {

class CredentialProcessTest : public ::testing::Test {
  protected:
    CredentialProcessTest() {
        std::filesystem::create_directories(home + "/.aws");
        clock.now_s = 1798041909;  // 2026-12-23T16:05:09Z
    }
    ~CredentialProcessTest() override { std::filesystem::remove_all(home); }

    void write(const std::string& name, const std::string& text) const {
        std::ofstream(home + "/" + name) << text;
    }
    void write_program(const std::string& name, const std::string& script) const {
        write(name, "#!/bin/sh\n" + script + "\n");
        std::filesystem::permissions(home + "/" + name, std::filesystem::perms::owner_all);
    }
    /// Returns a command that prints credentials with this key ID.
    static std::string printing(const std::string& id,
                                const std::string& end = "2026-12-23T17:00") {
        return R"(echo '{"Version":1,"AccessKeyId":"')" + id +
               R"('","SecretAccessKey":"hidden","SessionToken":"t","Expiration":")" + end +
               R"(:00+00:00"}')";
    }
    /// Returns the key ID that the source has cached or finds, or its error.
    std::string key_id() {
        const auto out = source.get();
        return out ? out->access_key_id : out.error();
    }
    std::string new_key_id() {
        source.invalidate();
        return key_id();
    }

    const std::string home =
        ::testing::TempDir() + "otento_aws_process_" + std::to_string(getpid());
    std::map<std::string, std::string> variables{{"HOME", home}, {"PATH", home}};
    testing::FakeClock clock;
    testing::FakeHttp http;
    CredentialSource source{[this](const std::string& name) {
                                const auto it = variables.find(name);
                                return it == variables.end() ? std::nullopt
                                                             : std::optional(it->second);
                            },
                            clock, http};
};

TEST_F(CredentialProcessTest, the_cli_comes_last_and_the_profile_before_the_container) {
    EXPECT_NE(new_key_id().find("install version 2 of the AWS CLI"), std::string::npos);
    write_program("aws", printing("\"$*\""));
    EXPECT_EQ(new_key_id(), "configure export-credentials --format process");
    EXPECT_EQ(source.get()->session_token, "t");

    write_program("aws", printing("cli"));
    variables["AWS_CONTAINER_CREDENTIALS_FULL_URI"] = "http://127.0.0.1:1/role";
    http.add_response(200, R"({"AccessKeyId":"container","SecretAccessKey":"c"})");
    EXPECT_EQ(new_key_id(), "container");
    variables["AWS_PROFILE"] = "work";
    EXPECT_EQ(new_key_id(), "cli");

    write_program("my helper", printing("\"$1\""));
    write(".aws/config",
          "[profile work]\ncredential_process = \"" + home + "/my helper\" \"a b\"\n");
    EXPECT_EQ(new_key_id(), "a b");
    write(".aws/credentials", "[work]\ncredential_process = " + printing("shared"));
    EXPECT_EQ(new_key_id(), "shared");
    write(".aws/credentials", "[work]\naws_access_key_id = stored\naws_secret_access_key = s\n");
    EXPECT_EQ(new_key_id(), "stored");
}

TEST_F(CredentialProcessTest, renews_before_the_expiry_but_not_for_each_request) {
    write_program("aws", printing("first"));
    EXPECT_EQ(key_id(), "first");
    write_program("aws", printing("second"));
    clock.now_s += 45 * 60;
    EXPECT_EQ(key_id(), "first");
    clock.now_s += 5 * 60;
    EXPECT_EQ(key_id(), "second");
    write_program("aws", printing("third", "2026-12-23T18:00"));
    EXPECT_EQ(key_id(), "second");
    clock.now_s += 60;
    EXPECT_EQ(key_id(), "third");
}

TEST_F(CredentialProcessTest, a_failed_process_is_explained_without_its_output) {
    write_program("aws", printing("cli"));  // It must not replace the profile's identity.
    write(".aws/config", "[default]\ncredential_process = " + home + "/helper\n");
    const std::pair<std::string, std::string> cases[] = {
        {printing("a") + "; printf '\\nlog in\\nagain\\n' >&2; exit 3", "code 3: log in again"},
        {"echo hidden", "did not print a JSON object"},
        {"echo '[\"hidden\"]'", "did not print a JSON object"},
        {R"(echo '{"Version":2,"AccessKeyId":"a","SecretAccessKey":"hidden"}')", "\"Version\": 1"},
        {R"(echo '{"Version":1,"SecretAccessKey":"hidden"}')", "lacks AccessKeyId"},
        {printing("a", "soon"), "not an ISO 8601 time"},
        {printing("a", "2026-12-23T16:00"), "expired at 2026-12-23T16:00:00Z"},
        {"while :; do echo hidden; done", "more than 65536 bytes"}};
    for (const auto& [script, expected] : cases) {
        write_program("helper", script);
        const std::string error = new_key_id();
        EXPECT_NE(error.find(expected), std::string::npos) << error;
        EXPECT_EQ(error.find("hidden"), std::string::npos) << error;
    }
}

TEST_F(CredentialProcessTest, a_failed_cli_adds_its_reason_to_the_error) {
    write_program("aws", "echo 'Token has expired' >&2; exit 255");
    EXPECT_TRUE(key_id().starts_with("no AWS credentials found"));
    EXPECT_TRUE(key_id().ends_with("code 255: Token has expired"));
}

TEST_F(CredentialProcessTest, a_process_that_hangs_is_killed) {
    const auto out = run_credential_process({"/bin/sh", "-c", "exec sleep 600"}, SystemClock(),
                                            std::chrono::milliseconds(30));
    EXPECT_EQ(out.error(), "it did not finish within 30 ms");
}

}  // namespace
}  // namespace otento::aws
