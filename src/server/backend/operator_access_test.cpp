#include <server/backend/operator_access.hpp>

#include <common/text/testing/temporary_folder.hpp>
#include <common/text/text_file.hpp>

#include <gtest/gtest.h>
#include <sys/stat.h>

#include <filesystem>

namespace otento::backend {
namespace {

struct OperatorAccessTest : ::testing::Test {
    std::string error(const config::OperatorPortOptions& options) {
        const auto access = open_operator_access(options, secret, clock);
        return access ? "opened" : access.error();
    }

    const text::testing::TemporaryFolder temporary;
    const std::string folder = temporary.path();
    const std::string secret = folder + "/jwtsecret";
    SystemClock clock;
};

TEST_F(OperatorAccessTest, makes_a_secret_once_and_only_for_its_owner) {
    ASSERT_TRUE(open_operator_access({}, secret, clock)->authorizer);
    struct stat info{};
    ASSERT_EQ(::stat(secret.c_str(), &info), 0);
    EXPECT_EQ(info.st_mode & 0777u, 0600u);
    const std::string made = text::read_text_file(secret).value();
    EXPECT_EQ(made.size(), 65u);
    EXPECT_EQ(error({}), "opened");
    EXPECT_EQ(text::read_text_file(secret).value(), made);
    ASSERT_TRUE(text::write_text_file(secret, "short", true));
    EXPECT_EQ(error({}),
              "--authrpc.jwtsecret: " + secret + ": the JWT secret must be 64 hexadecimal digits");
}

TEST_F(OperatorAccessTest, a_provider_needs_an_audience_and_https) {
    EXPECT_NE(error({.jwks = "https://login.example/keys"}).find("--authrpc.audience"),
              std::string::npos);
    EXPECT_NE(error({.jwks = "http://login.example/keys", .audience = "ledger"}).find("https://"),
              std::string::npos);
    EXPECT_NE(error({.jwks = folder + "/none", .audience = "ledger"})
                  .find("--authrpc.jwks: " + folder + "/none"),
              std::string::npos);
    EXPECT_NE(
        error({.jwt_secret = secret, .jwks = "x", .audience = "y"}).find("cannot be used together"),
        std::string::npos);
}

TEST_F(OperatorAccessTest, reports_flags_that_must_be_used_together) {
    EXPECT_NE(error({.tls_certificate = "x"}).find("must be given together"), std::string::npos);
    EXPECT_NE(error({.client_ca = "x"}).find("needs --authrpc.tlscert"), std::string::npos);
    EXPECT_FALSE(std::filesystem::exists(secret));
}

}  // namespace
}  // namespace otento::backend
