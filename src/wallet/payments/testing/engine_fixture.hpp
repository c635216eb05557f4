// A wallet database whose index a test fills with logs.
#pragma once

#include <gtest/gtest.h>
#include <common/base/hex.hpp>
#include <ledger/types/transaction.hpp>
#include <wallet/coin/coin.hpp>
#include <wallet/custody/local_signer.hpp>
#include <wallet/payments/index_store.hpp>
#include <wallet/payments/testing/pending_payments.hpp>
#include <wallet/users/testing/new_user.hpp>

namespace otento::payments {

using users::Role;
using users::TREASURY_ID;

class EngineTest : public ::testing::Test {
  protected:
    EngineTest() {
        EXPECT_TRUE(users::prepare_tables(*database));
        EXPECT_TRUE(rebuild_balances(*database, coin));
        users::add_user(*database, signer, {.issuer = TREASURY_ID, .subject = TREASURY_ID});
        ann = user("Ann");
        ben = user("Ben");
        admin = user("Aoi", Role::admin);
    }
    User user(const std::string& name, Role role = Role::user) {
        return users::add_user(*database, signer,
                               {.issuer = "demo", .subject = name, .name = name, .role = role});
    }
    PaymentRequest to_ben(uint64_t amount, const std::string& key,
                          Kind kind = Kind::transfer) const {
        return {.kind = kind,
                .users = {ben.id},
                .amount = amount,
                .note = "Thanks",
                .idempotency_key = key};
    }
    static coin::Log transfer_log(uint64_t block, const Address& from, const Address& to,
                                  uint64_t amount, const Hash& transaction = {}) {
        return {.block = block,
                .transaction = transaction,
                .topics = {coin::event_topics(true)[0], uint256::from(from).to_be(),
                           uint256::from(to).to_be()},
                .data = coin::encode_arguments({uint256(amount)})};
    }
    /// Stores one block with one log. Block N has the timestamp 1000 * N.
    bool index(const coin::Log& log) {
        return *store_events(*database, {.first = log.block,
                                         .last = {.block = log.block},
                                         .logs = {log},
                                         .times_ms = {{log.block, 1000 * log.block}}});
    }
    uint256 indexed_balance(const Address& address) {
        return **read_indexed_balance(*database, coin, address);
    }
    std::vector<PendingPayment> pending() { return pending_payments(*database); }
    static types::Transaction decoded(const PendingPayment& payment) {
        return *types::decode_transaction(*from_hex(payment.raw));
    }

    std::unique_ptr<sql::Database> database = *sql::open_database(":memory:");
    SystemClock clock;
    custody::LocalSigner signer{
        Hash{}, {.chain_id = 1337, .user_daily_limit = 100, .total_daily_limit = 1'000}, clock};
    Coin coin{.symbol = "SUN", .chain_id = 1337, .first_block = 1};
    User ann;
    User ben;
    User admin;
};

}  // namespace otento::payments
