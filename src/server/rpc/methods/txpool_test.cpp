// Tests the txpool_* responses against docs/reference/json-rpc-protocol.md#txpool-methods and the
// examples in the OpenRPC document.
#include <common/base/hex.hpp>
#include <server/rpc/testing/fixture.hpp>

#include <gtest/gtest.h>

namespace otento::rpc {
namespace {

using namespace literals;
using testing::member;
using testing::RICH;
using testing::transfer;

/// The addresses RICH and OTHER with their EIP-55 checksums.
constexpr std::string_view RICH_KEY = "0x7E5F4552091A69125d5DfCb7b8C2659029395Bdf";
constexpr std::string_view OTHER_KEY = "0x00000000000000000000000000000000000000bb";
const Address OTHER = "0x00000000000000000000000000000000000000bb"_address;

class TxpoolTest : public testing::RpcTest {
  protected:
    TxpoolTest() {
        restart({.modules = {"txpool", "eth"}});
        backend.nonce = 2;  // Transactions with a lower nonce count as executable.
        first = backend.add_to_pool(transfer(1, OTHER), RICH)->hash;
        backend.add_to_pool(transfer(0, std::nullopt, {0x60}), RICH);
        backend.add_to_pool(transfer(7, OTHER), RICH);
        backend.add_to_pool(transfer(9, OTHER), OTHER);
    }
    Hash first;
};

TEST_F(TxpoolTest, status_counts_as_quantities) {
    EXPECT_EQ(call("txpool_status"), R"({"pending":"0x2","queued":"0x2"})");
}

TEST_F(TxpoolTest, content_is_by_sender_and_decimal_nonce) {
    const std::string content = call("txpool_content");
    const std::string pending = member(content, "pending");
    const std::string queued = member(content, "queued");
    const std::string own = member(pending, RICH_KEY);
    EXPECT_EQ(member(pending, OTHER_KEY), "absent") << "it has nothing that could be executed";
    EXPECT_EQ(member(member(own, "1"), "hash"), '"' + to_hex0x(first) + '"');
    EXPECT_EQ(member(member(own, "1"), "blockHash"), "null");
    EXPECT_NE(member(own, "0"), "absent");
    EXPECT_EQ(member(own, "7"), "absent");
    EXPECT_NE(member(member(queued, RICH_KEY), "7"), "absent");
    EXPECT_NE(member(member(queued, OTHER_KEY), "9"), "absent");
}

TEST_F(TxpoolTest, content_of_one_sender) {
    const std::string own = call("txpool_contentFrom", "[\"" + to_hex0x(RICH) + "\"]");
    EXPECT_EQ(member(own, "pending"), member(member(call("txpool_content"), "pending"), RICH_KEY));
    EXPECT_EQ(member(member(own, "queued"), "9"), "absent");
    EXPECT_EQ(call("txpool_contentFrom", R"(["0x0000000000000000000000000000000000000001"])"),
              R"({"pending":{},"queued":{}})");
}

TEST_F(TxpoolTest, inspect_has_geths_lines) {
    const std::string own = member(member(call("txpool_inspect"), "pending"), RICH_KEY);
    EXPECT_EQ(member(own, "1"), "\"" + std::string(OTHER_KEY) + ": 0 wei + 100000 gas × 0 wei\"");
    EXPECT_EQ(member(own, "0"), "\"contract creation: 0 wei + 100000 gas × 0 wei\"");
}

TEST_F(TxpoolTest, the_pending_block_holds_what_can_be_executed) {
    const std::string full = call("eth_getBlockByNumber", R"(["pending",true])");
    const std::string second =
        call("eth_getTransactionByBlockNumberAndIndex", R"(["pending","0x1"])");
    EXPECT_EQ(member(second, "hash"), '"' + to_hex0x(first) + '"');
    EXPECT_EQ(member(second, "blockNumber"), "null");
    EXPECT_TRUE(member(full, "transactions").ends_with("," + second + "]"));
    EXPECT_EQ(call("eth_getBlockTransactionCountByNumber", R"(["pending"])"), "\"0x2\"");
    EXPECT_EQ(call("eth_getTransactionByBlockNumberAndIndex", R"(["pending","0x2"])"), "null");
}

TEST_F(TxpoolTest, the_pending_block_ends_at_its_gas_limit) {
    backend.nonce = 4;
    backend.add_to_pool(transfer(2, OTHER, {}, 29'800'001), RICH);
    backend.add_to_pool(transfer(3, OTHER), RICH);
    EXPECT_EQ(call("eth_getBlockTransactionCountByNumber", R"(["pending"])"), "\"0x2\"")
        << "two of 100,000 gas, and 30,000,000 is the limit";
}

}  // namespace
}  // namespace otento::rpc
