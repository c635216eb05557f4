// Runs the subcommands against a temporary directory, without a blockchain node.
#include <common/text/text_file.hpp>
#include <wallet/custody/signer_socket.hpp>
#include <wallet/store/metadata.hpp>
#include <wallet/store/schema.hpp>
#include <wallet/users/users.hpp>
#include <wallet/wallet_service/init.hpp>
#include <wallet/wallet_service/serve.hpp>
#include <wallet/wallet_service/signer_process.hpp>

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <filesystem>

namespace otento::wallet_service {
namespace {

using ::testing::HasSubstr;

class WalletServiceTest : public ::testing::Test {
  protected:
    WalletServiceTest() {
        std::string pattern = std::filesystem::temp_directory_path() / "otento-service-XXXXXX";
        storage.directory = mkdtemp(pattern.data());
    }
    ~WalletServiceTest() override { std::filesystem::remove_all(storage.directory); }

    /// Runs `init` as far as it gets without a node: the master key and treasury account exist.
    void create_keys() {
        EXPECT_THAT(init_wallet({.storage = storage}, environment).error(),
                    HasSubstr("no blockchain node is responding"));
    }
    /// Creates the keys and records a coin as if it had been deployed.
    void create_wallet() {
        create_keys();
        ASSERT_TRUE(store::write_coin(*database(), {.name = "Sun", .chain_id = 1337}));
    }
    std::unique_ptr<sql::Database> database() {
        return *sql::open_database(storage.database_location());
    }

    Storage storage;
    Environment environment{.stop_requested = [] { return true; },
                            .sleep_ms = [](uint32_t) { return false; },
                            .print = [](std::string_view) {},
                            .log = [](std::string_view) {}};
};

TEST_F(WalletServiceTest, init_keeps_its_keys_when_it_is_resumed) {
    create_keys();
    const std::string master = *text::read_first_line(storage.master_key_path());
    const std::string treasury = *users::read_treasury_key(*database());
    create_keys();
    EXPECT_EQ(*text::read_first_line(storage.master_key_path()), master);
    EXPECT_EQ(*users::read_treasury_key(*database()), treasury);
}

TEST_F(WalletServiceTest, init_accepts_an_existing_coin_only_if_allowed) {
    create_wallet();
    EXPECT_THAT(init_wallet({.storage = storage}, environment).error(),
                HasSubstr("already initialized"));
    EXPECT_TRUE(init_wallet({.storage = storage, .allow_existing = true}, environment));
}

TEST_F(WalletServiceTest, init_never_replaces_a_lost_master_key) {
    create_keys();
    ASSERT_TRUE(store::write_metadata(*database(), store::DEPLOYMENT_KEY, "0x01"));
    std::filesystem::remove(storage.master_key_path());
    EXPECT_THAT(init_wallet({.storage = storage}, environment).error(),
                HasSubstr("restore it from a backup"));
    EXPECT_FALSE(std::filesystem::exists(storage.master_key_path()));
}

TEST_F(WalletServiceTest, serve_requires_an_initialized_wallet) {
    EXPECT_THAT(serve_wallet({.storage = storage}, environment).error(), HasSubstr("no wallet in"));
    create_keys();
    EXPECT_THAT(serve_wallet({.storage = storage}, environment).error(), HasSubstr("no coin yet"));
}

TEST_F(WalletServiceTest, serve_rejects_invalid_settings) {
    create_wallet();
    const auto error_for = [&](ServeOptions options) {
        options.storage = storage;
        return serve_wallet(options, environment).error();
    };
    const std::string socket = storage.directory + "/signer";
    const identity::ProviderOptions provider{.issuer = "unused"};
    EXPECT_THAT(error_for({.limits = {.per_user = "-1"}}), HasSubstr("--user-daily-limit"));
    EXPECT_THAT(error_for({.signer_socket = socket, .provider = provider}), HasSubstr("--client"));
    EXPECT_THAT(error_for({.demo = true, .signer_socket = socket, .provider = provider}),
                HasSubstr("cannot be combined with --demo"));
    EXPECT_THAT(error_for({.listen = "localhost", .signer_socket = socket}),
                HasSubstr("HOST:PORT"));
}

TEST_F(WalletServiceTest, signer_serves_its_socket_until_it_is_stopped) {
    create_keys();
    EXPECT_THAT(run_signer({.storage = storage}, environment).error(), HasSubstr("--contract"));
    const SignerOptions options{.storage = storage,
                                .socket = storage.directory + "/signer",
                                .contract = "0x" + std::string(40, 'c'),
                                .chain_id = 1337};
    bool created_key = false;
    environment.sleep_ms = [&](uint32_t) {
        created_key = custody::RemoteSigner(options.socket).make_key("jun").has_value();
        return false;
    };
    EXPECT_TRUE(run_signer(options, environment));
    EXPECT_TRUE(created_key);
}

TEST_F(WalletServiceTest, signer_process_reports_why_it_cannot_start) {
    const auto child = SignerProcess::start(
        {.master_key_path = storage.master_key_path(), .socket = storage.directory + "/signer"},
        environment);
    ASSERT_FALSE(child);
    EXPECT_THAT(child.error(), HasSubstr("master.key"));
}

}  // namespace
}  // namespace otento::wallet_service
