#include <wallet/payments/payments.hpp>
#include <wallet/store/schema.hpp>
#include <wallet/users/rejections.hpp>
#include <wallet/users/sessions.hpp>

#include <common/base/hex.hpp>
#include <ledger/types/transaction.hpp>
#include <wallet/custody/local_signer.hpp>
#include <wallet/payments/testing/payments_fixture.hpp>
#include <wallet/payments/testing/pending_payments.hpp>

#include <gtest/gtest.h>

#include <filesystem>

namespace otento::payments {
namespace {

using store::now_ms;

TEST_F(PaymentsTest, stores_the_coin) {
    const auto read = store::read_coin(*database);
    ASSERT_TRUE(read) << read.error().text;
    EXPECT_EQ(read->contract, coin.contract);
    EXPECT_EQ(read->chain_id, 1337u);
    EXPECT_EQ(read->decimals, 2u);
}

TEST_F(PaymentsTest, stores_one_payment_per_idempotency_key) {
    const auto first = pay(hanako, taro, 100, "a");
    ASSERT_TRUE(first) << first.error().text;
    EXPECT_EQ(first->state, Payment::State::sending);
    const auto again = pay(hanako, taro, 100, "a");
    ASSERT_TRUE(again);
    EXPECT_EQ(again->id, first->id);
    const auto other = pay(hanako, taro, 200, "a");
    ASSERT_FALSE(other);
    EXPECT_EQ(other.error().code, IDEMPOTENCY_KEY_REUSED);
    EXPECT_EQ(pending_count(), 1u);
}

TEST_F(PaymentsTest, signs_with_the_payers_key_and_consecutive_nonces) {
    ASSERT_TRUE(pay(hanako, taro, 1, "a"));
    EXPECT_FALSE(pay(hanako, taro, 5'000, "too much"));
    ASSERT_TRUE(pay(hanako, taro, 1, "b"));
    uint64_t nonce = 0;
    for (const PendingPayment& open : pending_payments(*database)) {
        const auto transaction = types::decode_transaction(*from_hex(open.raw));
        ASSERT_TRUE(transaction);
        EXPECT_EQ(transaction->nonce, nonce++);
        EXPECT_EQ(types::recover_sender(*transaction), hanako.address);
        EXPECT_EQ(transaction->to, coin.contract);
    }
    EXPECT_EQ(nonce, 2u);
}

TEST_F(PaymentsTest, counts_pending_transfers_against_the_balance) {
    ASSERT_TRUE(pay(hanako, taro, 600, "a"));
    const auto second = pay(hanako, taro, 600, "b");
    ASSERT_FALSE(second);
    EXPECT_EQ(second.error().text, "insufficient funds: available balance is 4.00 SUN");
    EXPECT_EQ(second.error().code, INSUFFICIENT_FUNDS);
    ASSERT_TRUE(database->run("UPDATE payments SET state = 'failed' WHERE once = 'a'"));
    EXPECT_TRUE(pay(hanako, taro, 600, "b")) << "the first one has failed";
}

TEST_F(PaymentsTest, rejects_invalid_requests) {
    const auto rejection = [&](const User& caller, PaymentRequest request) {
        request.idempotency_key = "x";
        const auto payment =
            create_payment(*database, signer, coin, caller, request, uint256(1'000));
        return payment ? std::string() : payment.error().text;
    };
    EXPECT_EQ(rejection(hanako, {.users = {hanako.id}, .amount = 1}),
              "you cannot pay yourself; choose another recipient");
    EXPECT_EQ(rejection(hanako, {.users = {"nobody"}, .amount = 1}),
              "the recipient does not exist or is disabled");
    EXPECT_EQ(rejection(hanako, {.users = {TREASURY_ID}, .amount = 1}),
              "the recipient does not exist or is disabled");
    EXPECT_EQ(rejection(hanako, {.users = {taro.id}}), "the amount must be greater than zero");
    EXPECT_EQ(rejection(hanako, {.kind = Kind::bonus, .users = {taro.id}, .amount = 1}),
              "a bonus needs a message that gives the reason");
    EXPECT_EQ(rejection(hanako, {.kind = Kind::mint, .users = {taro.id}, .amount = 1}),
              "this operation requires the admin role");
    std::string long_note;
    for (int i = 0; i < 281; ++i) {
        long_note += "太";
    }
    EXPECT_EQ(rejection(hanako, {.users = {taro.id}, .amount = 1, .note = long_note}),
              "the message is longer than 280 characters");
    ASSERT_TRUE(users::update_user(*database, taro.id, {.active = false}));
    EXPECT_EQ(rejection(hanako, {.users = {taro.id}, .amount = 1}),
              "the recipient does not exist or is disabled");
}

TEST_F(PaymentsTest, finds_only_live_sessions_of_active_users) {
    const std::string token = *users::begin_session(*database, hanako);
    const auto session = *users::find_session(*database, token);
    ASSERT_TRUE(session);
    EXPECT_EQ(session->user.id, hanako.id);
    EXPECT_FALSE(*users::find_session(*database, ""));
    EXPECT_FALSE(*users::find_session(*database, token + "0"));
    ASSERT_TRUE(users::update_user(*database, hanako.id, {.active = false}));
    EXPECT_FALSE(*users::find_session(*database, token)) << "disabling a user ends their sessions";
    ASSERT_TRUE(users::update_user(*database, hanako.id, {.active = true}));
    ASSERT_TRUE(users::end_session(*database, token));
    EXPECT_FALSE(*users::find_session(*database, token));
}

TEST_F(PaymentsTest, finds_users_by_part_of_their_name) {
    user("100%");
    EXPECT_EQ(users::search_users(*database, "AN", false, 10)->size(), 1u);
    EXPECT_EQ(users::search_users(*database, "%", false, 10)->size(), 1u);
    EXPECT_EQ(users::search_users(*database, "", false, 10)->size(), 3u);
}

TEST_F(PaymentsTest, keeps_the_tables_and_columns_of_schema_version_1) {
    const std::pair<std::string, std::string> expected[] = {
        {"marks", "name value"},
        {"people", "id issuer subject name email role active address sealed_key nonce created_ms"},
        {"proven_emails", "email person"},
        {"sessions", "hash person csrf expires_ms"},
        {"payments",
         "id person once wish kind receiver amount category note signer nonce raw tx state failure "
         "block created_ms"},
        {"entries", "block position tx kind sender receiver amount category at_ms"},
        {"tokens", "hash person name scopes created_ms"},
        {"incidents", "hour what person count last_ms"},
        {"chats", "account person"},
        {"proposals", "id person kind receiver amount at_ms"},
        {"deeds", "id person deed at_ms"},
    };
    ASSERT_TRUE(users::prepare_tables(*database)) << "running the schema again is harmless";
    for (const auto& [table, columns] : expected) {
        const auto found =
            *database->run("SELECT group_concat(name, ' ') FROM pragma_table_info($1)", {table});
        EXPECT_EQ(found[0].text().substr(0, columns.size()), columns) << table;
    }
    ASSERT_TRUE(store::write_metadata(*database, store::SCHEMA_VERSION_KEY, "3"));
    EXPECT_FALSE(users::prepare_tables(*database));
}

TEST_F(PaymentsTest, counts_rejections_under_the_keys_of_release_ec390ea) {
    const std::pair<users::RejectionReason, std::string> stored[] = {
        {users::RejectionReason::invalid_session,
         "a session that has ended, or of somebody who is switched off"},
        {users::RejectionReason::invalid_api_token,
         "a program's token that was revoked, or never made"},
        {users::RejectionReason::invalid_provider_token,
         "a token of the provider that is not good here"},
        {users::RejectionReason::disabled_user_login, "a log-in by somebody who is switched off"},
        {users::RejectionReason::role_not_allowed, "a call that the role does not allow"},
        {users::RejectionReason::scope_not_allowed, "a call that a program's token does not allow"},
        {users::RejectionReason::invalid_csrf_token, "a call without the page's own header"},
        {users::RejectionReason::foreign_payment, "a look at somebody else's payment"},
        {users::RejectionReason::invalid_chat_signature,
         "a chat command that the chat service did not sign"},
        {users::RejectionReason::invalid_login_state,
         "a return from the provider that was not begun here"},
        {users::RejectionReason::invalid_login_code,
         "a return from the provider that it does not vouch for"},
    };
    const auto hour = static_cast<int64_t>(now_ms() / 3'600'000);
    for (const auto& [reason, key] : stored) {
        ASSERT_TRUE(database->run("DELETE FROM incidents"));
        // The second row keeps the test valid if the hour changes while it runs.
        ASSERT_TRUE(
            database->run("INSERT INTO incidents VALUES ($1, $3, '', 5, 1), ($2, $3, '', 5, 1)",
                          {hour, hour + 1, key}));
        ASSERT_TRUE(users::record_rejection(*database, reason, ""));
        const auto rejections = *users::list_rejections(*database, 10);
        ASSERT_EQ(rejections.size(), 2u) << key;
        EXPECT_EQ(rejections[0].count, 6u) << key;
        EXPECT_NE(rejections[0].description, key);
        EXPECT_EQ(rejections[0].description, rejections[1].description);
    }
    ASSERT_TRUE(database->run("UPDATE incidents SET what = 'from a newer release'"));
    EXPECT_EQ(users::list_rejections(*database, 1)->front().description, "from a newer release");
}

}  // namespace
}  // namespace otento::payments
