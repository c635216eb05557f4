#include <wallet/payments/history.hpp>
#include <wallet/payments/payments.hpp>
#include <wallet/payments/sessions.hpp>

#include <common/base/hex.hpp>
#include <ledger/types/transaction.hpp>
#include <wallet/custody/local_signer.hpp>

#include <gtest/gtest.h>

#include <filesystem>

namespace otento::payments {
namespace {

class PaymentsTest : public ::testing::Test {
  protected:
    PaymentsTest() {
        std::string pattern = std::filesystem::temp_directory_path() / "otento-bank-XXXXXX";
        folder = mkdtemp(pattern.data());
        database = *sql::open_database(folder + "/wallet.db");
        EXPECT_TRUE(prepare_tables(*database));
        coin.contract.bytes.fill(0xc0);
        EXPECT_TRUE(write_coin(*database, coin));
        hanako = user("Hanako");
        taro = user("Taro");
        EXPECT_TRUE(
            register_user(*database, signer, {.issuer = TREASURY_ID, .subject = TREASURY_ID}));
    }
    ~PaymentsTest() override {
        database.reset();
        std::filesystem::remove_all(folder);
    }
    User user(const std::string& name, Role role = Role::user) {
        return *register_user(*database, signer,
                              {.issuer = "demo", .subject = name, .name = name, .role = role});
    }
    Outcome<Payment> pay(const User& from, const User& to, uint64_t amount,
                         const std::string& idempotency_key, uint64_t balance = 1'000) {
        return create_payment(
            *database, signer, coin, from,
            {.users = {to.id}, .amount = amount, .idempotency_key = idempotency_key}, balance);
    }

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

TEST_F(PaymentsTest, remembers_its_coin) {
    const auto read = read_coin(*database);
    ASSERT_TRUE(read) << read.error().text;
    EXPECT_EQ(read->contract, coin.contract);
    EXPECT_EQ(read->chain_id, 1337u);
    EXPECT_EQ(read->decimals, 2u);
}

TEST_F(PaymentsTest, writes_a_payment_down_once) {
    const auto first = pay(hanako, taro, 100, "a");
    ASSERT_TRUE(first) << first.error().text;
    EXPECT_EQ(first->state, Payment::State::sending);
    const auto again = pay(hanako, taro, 100, "a");
    ASSERT_TRUE(again);
    EXPECT_EQ(again->id, first->id);
    const auto other = pay(hanako, taro, 200, "a");
    ASSERT_FALSE(other);
    EXPECT_EQ(other.error().kind, Error::Kind::conflict);
    EXPECT_EQ(pending_payments(*database, 10)->size(), 1u);
}

TEST_F(PaymentsTest, signs_with_the_payers_key_and_leaves_no_gap) {
    ASSERT_TRUE(pay(hanako, taro, 1, "a"));
    EXPECT_FALSE(pay(hanako, taro, 5'000, "too much"));
    ASSERT_TRUE(pay(hanako, taro, 1, "b"));
    uint64_t nonce = 0;
    const auto include_disabled = pending_payments(*database, 10);
    for (const PendingPayment& open : *include_disabled) {
        const auto transaction = types::decode_transaction(*from_hex(open.raw));
        ASSERT_TRUE(transaction);
        EXPECT_EQ(transaction->nonce, nonce++);
        EXPECT_EQ(types::recover_sender(*transaction), hanako.address);
        EXPECT_EQ(transaction->to, coin.contract);
    }
    EXPECT_EQ(nonce, 2u);
}

TEST_F(PaymentsTest, promises_no_coin_twice) {
    ASSERT_TRUE(pay(hanako, taro, 600, "a"));
    const auto second = pay(hanako, taro, 600, "b");
    ASSERT_FALSE(second);
    EXPECT_EQ(second.error().text, "you have 4.00 SUN");
    ASSERT_TRUE(finish_payment(*database, pending_payments(*database, 1)->front().id, 7, "no"));
    EXPECT_TRUE(pay(hanako, taro, 600, "b")) << "the first one has failed";
}

TEST_F(PaymentsTest, refuses_what_makes_no_sense) {
    const auto refusal = [&](const User& caller, PaymentRequest request) {
        request.idempotency_key = "x";
        const auto payment =
            create_payment(*database, signer, coin, caller, request, uint256(1'000));
        return payment ? std::string() : payment.error().text;
    };
    EXPECT_EQ(refusal(hanako, {.users = {hanako.id}, .amount = 1}),
              "choose somebody else: this is you");
    EXPECT_EQ(refusal(hanako, {.users = {"nobody"}, .amount = 1}), "that person has no account");
    EXPECT_EQ(refusal(hanako, {.users = {TREASURY_ID}, .amount = 1}), "that person has no account");
    EXPECT_EQ(refusal(hanako, {.users = {taro.id}}), "the amount must be more than nothing");
    EXPECT_EQ(refusal(hanako, {.kind = Kind::bonus, .users = {taro.id}, .amount = 1}),
              "a bonus needs a sentence that says what for");
    EXPECT_EQ(refusal(hanako, {.kind = Kind::mint, .users = {taro.id}, .amount = 1}),
              "only an administrator may do this");
    std::string long_note;
    for (int i = 0; i < 281; ++i) {
        long_note += "太";
    }
    EXPECT_EQ(refusal(hanako, {.users = {taro.id}, .amount = 1, .note = long_note}),
              "a message has 280 characters at most");
    ASSERT_TRUE(update_user(*database, taro.id, {.active = false}));
    EXPECT_EQ(refusal(hanako, {.users = {taro.id}, .amount = 1}), "that person has no account");
}

TEST_F(PaymentsTest, knows_who_is_logged_in) {
    const std::string token = *begin_session(*database, hanako);
    const auto session = *find_session(*database, token);
    ASSERT_TRUE(session);
    EXPECT_EQ(session->user.id, hanako.id);
    EXPECT_FALSE(*find_session(*database, ""));
    EXPECT_FALSE(*find_session(*database, token + "0"));
    ASSERT_TRUE(update_user(*database, hanako.id, {.active = false}));
    EXPECT_FALSE(*find_session(*database, token)) << "who is switched off is out at once";
    ASSERT_TRUE(update_user(*database, hanako.id, {.active = true}));
    ASSERT_TRUE(end_session(*database, token));
    EXPECT_FALSE(*find_session(*database, token));
}

TEST_F(PaymentsTest, knows_an_employee_again_who_has_logged_in) {
    const auto import = [&](const std::string& email) {
        return register_user(
                   *database, signer,
                   {.issuer = IMPORT_ISSUER, .subject = email, .name = "As listed", .email = email})
            ->id;
    };
    const auto log_in = [&](const std::string& subject, const std::string& email, bool proven) {
        return register_user(*database, signer,
                             {.issuer = "provider",
                              .subject = subject,
                              .name = "As known",
                              .email = email,
                              .email_verified = proven})
            ->id;
    };
    const std::string listed_first = import("jo@example.com");
    EXPECT_EQ(log_in("jo", "jo@example.com", true), listed_first);
    EXPECT_EQ(import("jo@example.com"), listed_first);
    EXPECT_EQ((*find_user(*database, listed_first))->name, "As known");

    const std::string listed_later = log_in("kim", "kim@example.com", true);
    EXPECT_EQ(import("kim@example.com"), listed_later);

    const std::string pretender = log_in("x", "lee@example.com", false);
    EXPECT_NE(import("lee@example.com"), pretender) << "anybody can claim an address";
    log_in("kim", "kim.new@example.com", false);
    EXPECT_NE(import("kim@example.com"), listed_later) << "it is theirs no longer";
    EXPECT_NE(import("kim.new@example.com"), listed_later) << "and this one is not proven";
}

TEST_F(PaymentsTest, finds_people_by_a_part_of_their_name) {
    user("100%");
    EXPECT_EQ(search_users(*database, "AN", false, 10)->size(), 1u);
    EXPECT_EQ(search_users(*database, "%", false, 10)->size(), 1u);
    EXPECT_EQ(search_users(*database, "", false, 10)->size(), 3u);
    EXPECT_TRUE(read_feed(*database, {}, 10)->empty());
    EXPECT_FALSE(read_feed(*database, {.before = "x"}, 10));
}

}  // namespace
}  // namespace otento::payments
