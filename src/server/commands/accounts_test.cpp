#include <server/commands/accounts.hpp>

#include <common/base/hex.hpp>
#include <ledger/chain/testing/fixture.hpp>

#include <gtest/gtest.h>

#include <fstream>

namespace otento::commands {
namespace {

class AccountCommandsTest : public ::testing::Test {
  protected:
    /// Opens the test's keystore with a password file that has these lines.
    AccountCommands open(std::string_view passwords) {
        config::NodeOptions options;
        options.keystore = folder.path("keys");
        options.light_kdf = true;
        options.password_file = folder.path("passwords");
        std::ofstream(options.password_file) << passwords;
        return AccountCommands::open(options).value();
    }

    chain::testing::TempFolder folder;
};

TEST_F(AccountCommandsTest, imports_and_lists_a_key_in_geths_format) {
    const chain::testing::Key key = chain::testing::key(1);
    std::ofstream(folder.path("key")) << to_hex(key.secret);
    AccountCommands accounts = open("secret\n");
    EXPECT_EQ(accounts.import_key(folder.path("key")).value(),
              "Address: {" + to_hex(key.address) + "}\n");
    EXPECT_TRUE(accounts.list().starts_with("Account #0: {" + to_hex(key.address) + "} keystore:"));
    EXPECT_FALSE(accounts.import_key(folder.path("missing")));
}

TEST_F(AccountCommandsTest, an_update_takes_the_old_password_and_then_the_new_one) {
    ASSERT_TRUE(open("old\n").create());
    ASSERT_TRUE(open("old\nnew\n").update("0"));
    EXPECT_TRUE(open("old\n").update("0").error().starts_with("Failed to unlock account"));
    EXPECT_TRUE(open("new\n").update("0"));
}

TEST_F(AccountCommandsTest, needs_a_data_directory_or_a_keystore) {
    EXPECT_FALSE(AccountCommands::open({}));
}

}  // namespace
}  // namespace otento::commands
