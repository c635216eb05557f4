// A wallet database in a file, with two users.
#pragma once

#include <gtest/gtest.h>
#include <wallet/custody/local_signer.hpp>
#include <wallet/payments/testing/pending_payments.hpp>
#include <wallet/users/testing/new_user.hpp>

#include <filesystem>

namespace otento::payments {

using users::Role;
using users::TREASURY_ID;

class PaymentsTest : public ::testing::Test {
  protected:
    PaymentsTest() {
        std::string pattern = std::filesystem::temp_directory_path() / "otento-payments-XXXXXX";
        folder = mkdtemp(pattern.data());
        database = *sql::open_database(folder + "/wallet.db");
        EXPECT_TRUE(users::prepare_tables(*database));
        coin.contract.bytes.fill(0xc0);
        EXPECT_TRUE(store::write_coin(*database, coin));
        hanako = user("Hanako");
        taro = user("Taro");
        users::add_user(*database, signer, {.issuer = TREASURY_ID, .subject = TREASURY_ID});
    }
    ~PaymentsTest() override {
        database.reset();
        std::filesystem::remove_all(folder);
    }
    User user(const std::string& name, Role role = Role::user) {
        return users::add_user(*database, signer,
                               {.issuer = "demo", .subject = name, .name = name, .role = role});
    }
    Outcome<Payment> pay(const User& from, const User& to, uint64_t amount,
                         const std::string& idempotency_key, uint64_t balance = 1'000) {
        return create_payment(
            *database, signer, coin, from,
            {.users = {to.id}, .amount = amount, .idempotency_key = idempotency_key}, balance);
    }

    size_t pending_count() { return pending_payments(*database).size(); }

    std::string folder;
    std::unique_ptr<sql::Database> database;
    static custody::PolicyOptions policy() {
        custody::PolicyOptions out{.chain_id = 1337};
        out.contract.bytes.fill(0xc0);
        return out;
    }

    SystemClock clock;
    custody::LocalSigner signer{Hash{}, policy(), clock};
    Coin coin{.name = "Sun", .symbol = "SUN", .chain_id = 1337};
    User hanako;
    User taro;
};

}  // namespace otento::payments
