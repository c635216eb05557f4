// Tests that permissions apply to blocks: the builder leaves out the transactions that a verifier
// would reject.
#include <ledger/chain/testing/fixture.hpp>
#include <ledger/permission_genesis/testing/test_chain.hpp>

#include <gtest/gtest.h>

namespace otento::chain {
namespace {

using execution::TxError;
using testing::key;

class ChainRights : public ::testing::Test {
  protected:
    ChainRights() : test_chain_({key(1).address}) {
        genesis_ = testing::genesis();
        test_chain_.add_to(genesis_);
        unlimited_ = testing::open_chain(folder_.path("unlimited"), genesis_);
        genesis_.config.permissions = test_chain_.rules;
        chain_ = testing::open_chain(folder_.path("chain"), genesis_);
    }
    /// Returns a transaction in which the administrator assigns a role to `to`.
    types::RecoveredPtr grant(uint64_t nonce, const Address& to) const {
        return testing::message(
            key(1), nonce, test_chain_.rules->facade,
            permission::encode_call("assignAccountRole(address,string,string)",
                                    {uint256::from(to), std::string("ACME"), std::string("PAYS")}),
            2'000'000);
    }
    types::RecoveredPtr make_role(uint64_t nonce, uint64_t access = 1) const {
        return testing::message(
            key(1), nonce, test_chain_.rules->facade,
            permission::encode_call("addNewRole(string,string,uint256,bool,bool)",
                                    {std::string("PAYS"), std::string("ACME"), uint256{access},
                                     uint256{0}, uint256{0}}),
            2'000'000);
    }

    testing::TempFolder folder_;
    permission_genesis::testing::TestChain test_chain_;
    types::Genesis genesis_;
    std::unique_ptr<Chain> unlimited_;
    std::unique_ptr<Chain> chain_;
};

TEST_F(ChainRights, a_block_with_a_forbidden_transaction_is_refused) {
    const auto forbidden = testing::transfer(key(2), 0, key(3).address, 1);
    const PendingPtr block = testing::build(*unlimited_, nullptr, {forbidden}, 10);
    ASSERT_TRUE(block) << "somebody without the rules builds it";
    const auto decoded = decode_and_recover(block->encoded(), chain_->config());
    ASSERT_TRUE(decoded);
    const auto verified = chain_->verify(nullptr, *decoded);
    ASSERT_FALSE(verified);
    EXPECT_EQ(verified.error().tx_error, TxError::not_permitted);

    testing::ListSource source({forbidden, testing::transfer(key(1), 0, key(3).address, 1)});
    BuildRequest request;
    request.header.timestamp = 10;
    request.source = &source;
    const auto built = chain_->build(nullptr, request);
    ASSERT_TRUE(built && *built);
    EXPECT_EQ((*built)->executed()->tx_hashes.size(), 1u);
    EXPECT_EQ(source.refusals, std::vector{TxError::not_permitted});
}

TEST_F(ChainRights, ether_in_a_call_is_left_out_of_new_blocks_but_valid_in_existing_ones) {
    constexpr uint64_t CALLS_ONLY = 4;
    const PendingPtr setup =
        testing::build(*chain_, nullptr, {make_role(0, CALLS_ONLY), grant(1, key(2).address)}, 10);
    const auto plain_call = testing::message(key(2), 0, key(3).address, {1});
    types::Transaction tx = plain_call->tx;
    tx.value = 1;
    const auto paying_call = testing::signed_candidate(tx, key(2));

    testing::ListSource source({paying_call, plain_call});
    BuildRequest request;
    request.header.timestamp = 11;
    request.source = &source;
    const auto built = chain_->build(setup, request);
    ASSERT_TRUE(built && *built);
    EXPECT_EQ((*built)->executed()->tx_hashes, std::vector{plain_call->hash});
    EXPECT_EQ(source.refusals, std::vector{TxError::not_permitted});

    // A leader that runs an older release includes the transaction.
    const PendingPtr old_block = testing::build(
        *unlimited_, testing::replay(*unlimited_, nullptr, setup), {paying_call}, 11);
    ASSERT_TRUE(old_block);
    const auto decoded = decode_and_recover(old_block->encoded(), chain_->config());
    ASSERT_TRUE(decoded);
    EXPECT_TRUE(chain_->verify(setup, *decoded));
}

TEST_F(ChainRights, the_state_of_the_block_before_decides) {
    const auto pays = [](uint64_t nonce) {
        return testing::transfer(key(2), nonce, key(3).address, 1);
    };
    const PendingPtr first =
        testing::build(*chain_, nullptr, {make_role(0), grant(1, key(2).address), pays(0)}, 10);
    ASSERT_EQ(first->executed()->tx_hashes.size(), 2u) << "not in the block that grants it";
    EXPECT_TRUE(first->executed()->receipts[1].success);
    // The new role applies on top of an uncommitted parent, for both the builder and the verifier.
    const PendingPtr second = testing::build(*chain_, first, {pays(0)}, 11);
    ASSERT_TRUE(second);
    const std::unique_ptr<Chain> other = testing::open_chain(folder_.path("other"), genesis_);
    const PendingPtr again = testing::replay(*other, nullptr, first);
    EXPECT_TRUE(testing::replay(*other, again, second));

    ASSERT_TRUE(chain_->commit(first, 1));
    ASSERT_TRUE(chain_->commit(second, 2));
    chain_.reset();
    chain_ = testing::open_chain(folder_.path("chain"), genesis_);
    EXPECT_TRUE(testing::build(*chain_, nullptr, {pays(1)}, 12)) << "as after a restart";
}

}  // namespace
}  // namespace otento::chain
