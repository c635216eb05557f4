// Tests eth_sendRawTransactionSync (EIP-7966), which uses geth's error codes.
#include <common/base/hex.hpp>
#include <server/rpc/testing/fixture.hpp>

#include <gtest/gtest.h>

namespace otento::rpc {
namespace {

using testing::member;
using testing::transfer;

class SendSyncTest : public testing::RpcTest {
  protected:
    SendSyncTest() { restart({}); }
    /// Sends the transaction. The response is stored in `answer` when it arrives.
    void send(const std::string& timeout = "") {
        const std::string raw = to_hex0x(types::encode_transaction(tx));
        dispatcher->handle(
            R"({"jsonrpc":"2.0","id":1,"method":"eth_sendRawTransactionSync","params":[")" + raw +
                '"' + timeout + "]}",
            [this](std::string text) { answer = std::move(text); });
    }
    uint64_t patience_ms() const {
        return (backend.awaited.back().first - clock.now_ns) / 1'000'000;
    }

    const types::Transaction tx = transfer(0, testing::LOGGER, Bytes(32));
    std::string answer;
};

TEST_F(SendSyncTest, returns_the_receipt_when_a_block_has_the_transaction) {
    send();
    EXPECT_EQ(answer, "");
    ASSERT_EQ(backend.awaited.size(), 1u);
    chain().mine({tx});
    backend.awaited[0].second();
    EXPECT_EQ(
        member(answer, "result"),
        call("eth_getTransactionReceipt", "[\"" + to_hex0x(types::transaction_hash(tx)) + "\"]"));
    EXPECT_EQ(member(member(answer, "result"), "status"), "\"0x1\"");
}

TEST_F(SendSyncTest, ends_with_error_4_and_the_hash) {
    send();
    backend.awaited[0].second();
    const std::string error = member(answer, "error");
    EXPECT_EQ(member(error, "code"), "4");
    EXPECT_EQ(member(error, "data"), '"' + to_hex0x(types::transaction_hash(tx)) + '"');
}

TEST_F(SendSyncTest, waits_20_seconds_or_as_requested_up_to_a_minute) {
    send();
    EXPECT_EQ(patience_ms(), 20'000u);
    send(",0");
    EXPECT_EQ(patience_ms(), 20'000u);
    send(",1500");
    EXPECT_EQ(patience_ms(), 1'500u);
    send(R"(,"0x3e8")");
    EXPECT_EQ(patience_ms(), 1'000u);
    send(",600000");
    EXPECT_EQ(patience_ms(), 60'000u);
    send(",true");
    EXPECT_NE(answer.find("invalid argument 1: expected a number of milliseconds"),
              std::string::npos);
}

TEST_F(SendSyncTest, a_second_call_waits_for_the_same_transaction) {
    backend.refusal = "already known";
    send();
    EXPECT_EQ(answer, "");
    EXPECT_EQ(backend.awaited.size(), 1u);
}

TEST_F(SendSyncTest, a_rejected_transaction_is_not_waited_for) {
    backend.refusal = "nonce too low";
    send();
    EXPECT_NE(answer.find(R"("code":-32000,"message":"nonce too low")"), std::string::npos);
    EXPECT_TRUE(backend.awaited.empty());
}

}  // namespace
}  // namespace otento::rpc
