#include <wallet/coin/coin.hpp>

#include <common/base/hex.hpp>
#include <wallet/coin/artifact.hpp>
#include <wallet/coin/node_client.hpp>

#include <gtest/gtest.h>

namespace otento::coin {
namespace {

using namespace literals;

constexpr auto hex = [](const Bytes& data) { return to_hex(data); };

// The expected values were produced by ethers.js 6.
TEST(Abi, matches_ethers) {
    const Address account = "0x1111111111111111111111111111111111111111"_address;
    EXPECT_EQ(hex(balance_of(account)),
              "70a082310000000000000000000000001111111111111111111111111111111111111111");
    EXPECT_EQ(hex(grant_allowances({account}, {uint256(5)})).substr(8),
              "0000000000000000000000000000000000000000000000000000000000000040"
              "0000000000000000000000000000000000000000000000000000000000000080"
              "0000000000000000000000000000000000000000000000000000000000000001"
              "0000000000000000000000001111111111111111111111111111111111111111"
              "0000000000000000000000000000000000000000000000000000000000000001"
              "0000000000000000000000000000000000000000000000000000000000000005");
    EXPECT_EQ(hex(encode_arguments({std::string_view("Sun"), uint256(2)})),
              "0000000000000000000000000000000000000000000000000000000000000040"
              "0000000000000000000000000000000000000000000000000000000000000002"
              "0000000000000000000000000000000000000000000000000000000000000003"
              "53756e0000000000000000000000000000000000000000000000000000000000");
}

TEST(Coin, is_compiled) {
    EXPECT_GT(creation_code("Sun", "SUN", 2).size(), 4'000u);
    EXPECT_NE(abi_json().find("giveBonus"), std::string_view::npos);
}

TEST(Coin, decodes_transfer_and_bonus_events) {
    const Hash from = "0x0000000000000000000000001111111111111111111111111111111111111111"_hash;
    const Hash to = "0x0000000000000000000000002222222222222222222222222222222222222222"_hash;
    const Bytes five = encode_arguments({uint256(5), uint256(9)});
    const auto moved = read_event({topic_of("Transfer(address,address,uint256)"), from, to}, five);
    ASSERT_TRUE(moved);
    EXPECT_EQ(moved->to, "0x2222222222222222222222222222222222222222"_address);
    EXPECT_EQ(moved->value, uint256(5));
    const auto bonus = read_event({topic_of("Bonus(address,address,bytes32,uint256,bytes32)"), from,
                                   to, short_text("teamwork")},
                                  five);
    ASSERT_TRUE(bonus);
    EXPECT_EQ(bonus->kind, Event::Kind::bonus);
    EXPECT_EQ(to_text(bonus->category), "teamwork");
    EXPECT_EQ(bonus->message_hash, uint256(9).to_be());
    EXPECT_FALSE(read_event({topic_of("Paused(address)")}, five));
    EXPECT_FALSE(read_event({topic_of("Transfer(address,address,uint256)"), from, to}, {}));
    EXPECT_FALSE(read_event({}, {}));
}

TEST(Coin, describes_revert_reasons) {
    const Bytes insufficient = encode_call("ERC20InsufficientBalance(address,uint256,uint256)",
                                           {uint256(1), uint256(150), uint256(20'000)});
    EXPECT_EQ(describe_revert(insufficient, 2),
              "insufficient funds: the balance is 1.50, but 200.00 is required");
    EXPECT_EQ(describe_revert(encode_call("EnforcedPause()", {}), 2),
              "the coin is paused: payments fail until an administrator resumes it");
    EXPECT_EQ(describe_revert({}, 2), "the transaction reverted without giving a reason");
    EXPECT_EQ(describe_revert(Bytes{1, 2}, 2),
              "the transaction reverted with an unrecognized contract error: 0x0102");
    EXPECT_NE(describe_revert(selector_of("AllowanceExceeded(address,uint256,uint256)"), 2), "");
}

TEST(NodeClient, classifies_geth_send_errors) {
    EXPECT_EQ(classify_send_error("already known"), SendError::already_known);
    EXPECT_EQ(classify_send_error("nonce too low"), SendError::nonce_too_low);
    EXPECT_EQ(classify_send_error("nonce too low: next nonce 5, tx nonce 4"),
              SendError::nonce_too_low);
    EXPECT_EQ(classify_send_error("nonce too high"), SendError::rejected);
    EXPECT_EQ(classify_send_error(""), SendError::rejected);
}

}  // namespace
}  // namespace otento::coin
