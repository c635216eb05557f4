// A wallet database with two administrators and three employees, for tests of their operations.
#pragma once

#include <wallet/approvals/admin.hpp>
#include <wallet/approvals/approvals.hpp>
#include <wallet/custody/local_signer.hpp>
#include <wallet/store/schema.hpp>
#include <wallet/users/testing/new_user.hpp>
#include <wallet/users/user_emails.hpp>

#include <gtest/gtest.h>

#include <filesystem>

namespace otento::approvals {

using users::Role;
using users::TREASURY_ID;

/// Has no ledger: a test sets the results of the pending payments with settle().
class AdminFixture : public ::testing::Test {
  protected:
    AdminFixture() {
        std::string pattern = std::filesystem::temp_directory_path() / "otento-admin-XXXXXX";
        folder = mkdtemp(pattern.data());
        database = *sql::open_database(folder + "/wallet.db");
        EXPECT_TRUE(users::prepare_tables(*database));
        coin.contract = policy().contract;
        EXPECT_TRUE(store::write_coin(*database, coin));
        users::add_user(*database, signer, {.issuer = TREASURY_ID, .subject = TREASURY_ID});
        aoi = administrator("Aoi");
        genki = administrator("Genki");
        jo = employee("Jo", "jo@x");
        kim = employee("Kim", "kim@x");
        employee("Lee", "lee@x");
    }
    ~AdminFixture() override {
        database.reset();
        std::filesystem::remove_all(folder);
    }

    User administrator(const std::string& name) {
        return users::add_user(
            *database, signer,
            {.issuer = "demo", .subject = name, .name = name, .role = Role::admin});
    }
    User employee(const std::string& name, const std::string& email) {
        return users::add_user(*database, signer,
                               {.issuer = users::IMPORT_ISSUER,
                                .subject = email,
                                .name = name,
                                .email = email,
                                .email_verified = true});
    }
    AdminContext as(const User& admin, const std::string& idempotency_key = "") {
        return {*database, signer, coin, admin, idempotency_key};
    }
    /// Marks all pending payments as done or, if `failure` is not empty, as failed.
    void settle(const std::string& failure = "") {
        ASSERT_TRUE(
            database->run("UPDATE payments SET state = $1, failure = $2 WHERE state = 'sending'",
                          {std::string(failure.empty() ? "done" : "failed"), failure}));
    }
    /// Returns the sum of the user's mints that have not failed.
    int64_t minted(const User& user) {
        return database
            ->run(
                "SELECT sum(CAST(amount AS BIGINT)) FROM payments "
                "WHERE kind = 'mint' AND state <> 'failed' AND receiver = $1",
                {user.id})
            ->front()
            .number();
    }
    static custody::PolicyOptions policy() {
        custody::PolicyOptions out{.chain_id = 1337};
        out.contract.bytes.fill(0xc0);
        return out;
    }

    std::string folder;
    std::unique_ptr<sql::Database> database;
    SystemClock clock;
    custody::LocalSigner signer{Hash{}, policy(), clock};
    Coin coin{.name = "Sun", .symbol = "SUN", .decimals = 0, .chain_id = 1337};
    User aoi;
    User genki;
    User jo;
    User kim;
};

}  // namespace otento::approvals
