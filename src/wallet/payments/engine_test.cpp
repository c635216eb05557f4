// Tests the stored side of the payment engine: migrations, batches, the index and recovery.
// tests/e2e/wallet/recovery.mjs tests the same rules against a cluster.
#include <wallet/payments/index_store.hpp>
#include <wallet/payments/recovery.hpp>
#include <wallet/store/schema.hpp>

#include <common/base/hex.hpp>
#include <ledger/types/transaction.hpp>
#include <wallet/coin/coin.hpp>
#include <wallet/custody/local_signer.hpp>
#include <wallet/payments/testing/engine_fixture.hpp>
#include <wallet/payments/testing/pending_payments.hpp>

#include <gtest/gtest.h>

namespace otento::payments {
namespace {

TEST_F(EngineTest, applies_each_migration_once_and_rejects_unknown_ones) {
    ASSERT_TRUE(users::prepare_tables(*database));
    EXPECT_EQ(database->run("SELECT name FROM migrations")->size(), store::migrations().size());
    EXPECT_NE(*store::read_metadata(*database, store::SCHEMA_VERSION_KEY), "1")
        << "older releases accept 1";
    ASSERT_TRUE(database->run("INSERT INTO migrations VALUES ('999-future', 0)"));
    EXPECT_TRUE(users::prepare_tables(*database).error().text.english().contains("newer release"));
}

TEST_F(EngineTest, decides_each_order_of_a_batch_by_itself) {
    const PaymentRequest requests[] = {to_ben(40, "a"),
                                       to_ben(40, "a"),
                                       to_ben(41, "a"),
                                       to_ben(70, "above the limit"),
                                       to_ben(500, "above the balance"),
                                       to_ben(60, "b")};
    std::vector<PaymentOrder> orders;
    for (const PaymentRequest& request : requests) {
        orders.push_back({.caller = &ann, .request = &request, .balance = 200});
    }
    const auto results = *create_payments(*database, signer, coin, orders);
    EXPECT_EQ(results[1]->payment.id, results[0]->payment.id);
    EXPECT_EQ(results[2].error().code, IDEMPOTENCY_KEY_REUSED);
    EXPECT_EQ(results[3].error().code, SIGNING_POLICY_VIOLATION);
    EXPECT_EQ(results[4].error().code, INSUFFICIENT_FUNDS);
    ASSERT_TRUE(results[5]) << results[5].error().text;
    ASSERT_EQ(pending().size(), 2u);
    EXPECT_EQ(decoded(pending()[1]).nonce, 1u) << "rejected orders leave no gap";
}

TEST_F(EngineTest, stores_all_treasury_payments_or_none) {
    std::vector<PaymentRequest> requests{to_ben(600, "a", Kind::mint),
                                         to_ben(600, "b", Kind::mint)};
    EXPECT_EQ(create_treasury_payments(*database, signer, coin, admin, requests).error().code,
              SIGNING_POLICY_VIOLATION);
    EXPECT_TRUE(pending().empty());
    requests[0].amount = 400;
    const auto first = create_treasury_payments(*database, signer, coin, admin, requests);
    ASSERT_TRUE(first) << "the rejected batch must not count toward the limit";
    EXPECT_EQ(create_treasury_payments(*database, signer, coin, admin, requests)->back().id,
              first->back().id);
    EXPECT_EQ(pending().size(), 2u);
}

TEST_F(EngineTest, gives_attempts_at_a_shared_key_one_reference) {
    const auto reference = [&](const User& caller, const std::string& key, bool shared) {
        PaymentRequest request = to_ben(1, key, Kind::mint);
        request.shared_by_admins = shared;
        return reference_in(encode_contract_call(coin, caller, request, {ben.address}, ""));
    };
    EXPECT_EQ(reference(admin, "may", true), reference(ann, "may#2", true));
    EXPECT_NE(reference(admin, "may", true), reference(admin, "may2", true));
    EXPECT_NE(reference(admin, "order#1", false), reference(admin, "order#2", false));
    EXPECT_NE(reference(admin, "may", false), reference(ann, "may", false));
}

TEST_F(EngineTest, takes_over_a_lost_bonus_instead_of_giving_it_again) {
    ASSERT_TRUE(create_payment(*database, signer, coin, ann, to_ben(5, "a", Kind::bonus), {}));
    const PendingPayment sent = pending().front();
    const LostTransaction lost{.raw = *from_hex(sent.raw),
                               .call = {.sender = ann.address, .data = decoded(sent).data},
                               .block = 7};
    ASSERT_TRUE(database->run("DELETE FROM payments"));
    ASSERT_TRUE(store_lost_transactions(*database, {&lost, 1}));
    EXPECT_EQ(
        create_payment(*database, signer, coin, ann, to_ben(6, "a", Kind::bonus), {}).error().code,
        IDEMPOTENCY_KEY_REUSED);
    const auto again =
        create_payment(*database, signer, coin, ann, to_ben(5, "a", Kind::bonus), {});
    EXPECT_EQ(again->transaction, sent.transaction);
    EXPECT_EQ((*find_payment(*database, again->id))->block, 7u);
    EXPECT_TRUE(pending().empty());
}

TEST_F(EngineTest, confirms_by_events_and_reopens_after_a_rewind) {
    const Payment payment = *create_payment(*database, signer, coin, ann, to_ben(30, "a"), 100);
    ASSERT_TRUE(index(transfer_log(1, {}, ann.address, 100)));
    EXPECT_FALSE(index(transfer_log(3, {}, ann.address, 1))) << "block 2 is missing";
    for (int instance = 0; instance < 2; ++instance) {
        ASSERT_TRUE(index(transfer_log(2, ann.address, ben.address, 30, payment.transaction)));
    }
    EXPECT_EQ(indexed_balance(ann.address), uint256(70));
    EXPECT_TRUE(pending().empty());

    EXPECT_EQ(*rewind_index(*database, 2), 1u);
    ASSERT_TRUE(rebuild_balances(*database, coin));
    EXPECT_EQ(indexed_balance(ann.address), uint256(100));
    EXPECT_EQ((*find_payment(*database, payment.id))->block, 0u);
    EXPECT_EQ(pending().size(), 1u);
    EXPECT_EQ(read_index_position(*database, coin)->checkpoints.back().block, 1u);
}

TEST_F(EngineTest, stores_a_bonus_with_the_same_work_however_long_the_history_is) {
    // SQLite counts the instructions that each prepared statement has executed.
    const auto instructions = [&] {
        return database
            ->run("SELECT sum(nstep) FROM sqlite_stmt WHERE sql NOT LIKE '%sqlite_stmt%'")
            ->front()
            .number();
    };
    const auto work_for_bonus = [&](uint64_t block) {
        const int64_t before = instructions();
        EXPECT_TRUE(create_payment(*database, signer, coin, ann,
                                   to_ben(5, std::to_string(block), Kind::bonus), {}));
        const Hash transaction = pending().front().transaction;
        coin::Log bonus = transfer_log(block, ann.address, ben.address, 5, transaction);
        bonus.position = 1;
        bonus.topics[0] = coin::event_topics(true).back();
        bonus.topics.emplace_back();
        bonus.data = coin::encode_arguments({uint256(5), uint256(0)});
        EXPECT_TRUE(*store_events(
            *database, {.first = block,
                        .last = {.block = block},
                        .logs = {transfer_log(block, {}, ben.address, 5, transaction), bonus},
                        .times_ms = {{block, 1000}}}));
        return instructions() - before;
    };
    const int64_t without_history = work_for_bonus(1);
    ASSERT_TRUE(database->run(R"(
        INSERT INTO entries(block, position, tx, kind, sender, receiver, amount, category, at_ms)
        WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < 5000)
        SELECT 0, i, i, 'transfer', 'a', 'a', '1', '', 1 FROM n)"));
    EXPECT_LT(work_for_bonus(2), without_history + 500);
    EXPECT_EQ(database->run("SELECT 1 FROM entries WHERE kind = 'bonus'")->size(), 2u);
}

TEST_F(EngineTest, moves_the_coins_of_a_lost_identity_to_its_user) {
    const users::AccountOrigin imported{.issuer = users::IMPORT_ISSUER,
                                        .subject = "ann@example.com"};
    const Address lost = signer.make_key(*users::new_user_id(*database, imported))->address;
    ASSERT_TRUE(index(transfer_log(1, {}, lost, 80)));
    ASSERT_TRUE(recover_lost_accounts(*database, signer, coin));
    EXPECT_TRUE(pending().empty()) << "nobody has proven the identity";
    ASSERT_TRUE(claim_lost_account(*database, signer, ann.id, imported));
    for (int run = 0; run < 2; ++run) {
        ASSERT_TRUE(recover_lost_accounts(*database, signer, coin));
    }
    ASSERT_EQ(pending().size(), 1u);
    EXPECT_EQ(types::recover_sender(decoded(pending()[0])), lost);
    const Payment payment = **find_payment(*database, pending()[0].id);
    EXPECT_EQ(payment.receiver, ann.id);
    EXPECT_EQ(payment.amount, uint256(80));
}

}  // namespace
}  // namespace otento::payments
