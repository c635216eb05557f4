// Tests otento_whyPending, with one test for each cause.
#include <common/base/hex.hpp>
#include <server/rpc/testing/fixture.hpp>

#include <gtest/gtest.h>

namespace otento::rpc {
namespace {

using testing::member;
using testing::RICH;
using testing::transfer;

class WhyPendingTest : public testing::RpcTest {
  protected:
    WhyPendingTest() {
        restart({.modules = {"otento"}});
        backend.leader = std::string(128, 'a');
    }
    std::string request(const Hash& hash) {
        return call("otento_whyPending", "[\"" + to_hex0x(hash) + "\"]");
    }
    std::string ask_pooled(const types::Transaction& tx) {
        return request(backend.add_to_pool(tx, RICH)->hash);
    }
    /// Returns the `cause` field of a result.
    static std::string cause(const std::string& answer) { return member(answer, "cause"); }
};

TEST_F(WhyPendingTest, it_is_in_a_block) {
    const auto tx = transfer(0, RICH);
    chain().mine({tx});
    EXPECT_EQ(
        request(types::transaction_hash(tx)),
        R"({"cause":"mined","reason":"The transaction is in block 1.","blockNumber":"0x1","blockHash":")" +
            to_hex0x(chain().head()->hash) + "\"}");
}

TEST_F(WhyPendingTest, a_nonce_is_missing) {
    chain().mine({transfer(0, RICH)});
    backend.add_to_pool(transfer(1, RICH), RICH);
    const std::string answer = ask_pooled(transfer(4, RICH));
    EXPECT_EQ(cause(answer), "\"nonceGap\"");
    EXPECT_EQ(member(answer, "missingNonce"), "\"0x2\"");
    EXPECT_EQ(member(answer, "nextNonce"), "\"0x1\"");
    EXPECT_EQ(member(answer, "nonce"), "\"0x4\"");
    EXPECT_EQ(member(answer, "reason"),
              "\"The transaction has nonce 4, but this node has no transaction from its sender "
              "with nonce 2: send that one.\"");
}

TEST_F(WhyPendingTest, the_sender_cannot_pay) {
    auto tx = transfer(0, RICH);
    tx.value = 11'000'000'000'000'000'000ULL;
    const std::string answer = ask_pooled(tx);
    EXPECT_EQ(cause(answer), "\"funds\"");
    EXPECT_EQ(member(answer, "balance"), "\"0x8ac7230489e80000\"");
    EXPECT_EQ(member(answer, "cost"), "\"0x98a7d9b8314c0000\"");
}

/// The sender had the permission when the transaction entered the pool.
TEST_F(WhyPendingTest, the_sender_has_lost_its_permission) {
    types::Genesis genesis = testing::test_genesis();
    types::PermissionRules rules;
    rules.accounts = uint256{7}.to_address();
    genesis.alloc[rules.accounts] = {.nonce = 1,
                                     .balance = 0,
                                     .code = {0},
                                     .storage = {{uint256{1}.to_be(), uint256{1}.to_be()}}};
    genesis.config.permissions = std::make_shared<const types::PermissionRules>(rules);
    backend.chain = std::make_shared<testing::FakeChain>(genesis);
    EXPECT_EQ(cause(ask_pooled(transfer(0, RICH))), "\"permission\"");
}

TEST_F(WhyPendingTest, no_block_has_so_much_gas) {
    const std::string answer = ask_pooled(transfer(0, RICH, {}, 30'000'001));
    EXPECT_EQ(cause(answer), "\"gasLimit\"");
    EXPECT_EQ(member(answer, "blockGasLimit"), "\"0x1c9c380\"");
}

TEST_F(WhyPendingTest, one_before_it_is_stuck) {
    const auto first = backend.add_to_pool(transfer(0, RICH, {}, 30'000'001), RICH);
    const std::string answer = ask_pooled(transfer(1, RICH));
    EXPECT_EQ(cause(answer), "\"gasLimit\"");
    EXPECT_EQ(member(answer, "waitsFor"), '"' + to_hex0x(first->hash) + '"');
}

TEST_F(WhyPendingTest, there_is_no_leader) {
    backend.leader.reset();
    EXPECT_EQ(cause(ask_pooled(transfer(0, RICH))), "\"noLeader\"");
}

TEST_F(WhyPendingTest, this_node_is_not_ready) {
    backend.ready = {.ready = false, .reason = "catching up: entry 3 of 9"};
    const std::string answer = ask_pooled(transfer(0, RICH));
    EXPECT_EQ(cause(answer), "\"notReady\"");
    EXPECT_EQ(member(answer, "reason"), "\"This node is not ready: catching up: entry 3 of 9.\"");
}

TEST_F(WhyPendingTest, nothing_holds_it_up) {
    EXPECT_EQ(cause(ask_pooled(transfer(0, RICH))), "\"none\"");
}

TEST_F(WhyPendingTest, another_node_has_it) {
    backend.keeps_for = 3;
    const std::string answer = request(Hash{});
    EXPECT_EQ(cause(answer), "\"otherPool\"");
    EXPECT_EQ(member(answer, "raftId"), "\"0x3\"");
}

TEST_F(WhyPendingTest, the_transaction_is_unknown) {
    EXPECT_EQ(cause(request(Hash{})), "\"unknown\"");
}

TEST_F(WhyPendingTest, what_cannot_be_read_is_not_unknown) {
    const auto tx = transfer(0, RICH);
    chain().mine({tx});
    chain().mine({});
    chain().break_disk();
    EXPECT_TRUE(request(types::transaction_hash(tx)).starts_with("error 4444 "));
}

}  // namespace
}  // namespace otento::rpc
