// Tests which transactions the pool admits, and which it drops later, on a chain with permission
// contracts.
#include <ledger/permission/admission.hpp>
#include <ledger/permission_genesis/testing/test_chain.hpp>
#include <ledger/txpool/tx_pool.hpp>

#include <gtest/gtest.h>

namespace otento::txpool {
namespace {

class PoolPermissionsTest : public ::testing::Test {
  protected:
    static constexpr uint64_t LIFETIME_MS = 100;

    PoolPermissionsTest() {
        test_chain_->world.put(sender_, 0, 1000, {}, {});
        for (uint64_t access = 0; access < 8; ++access) {
            EXPECT_EQ(
                test_chain_->send(admin_, "addNewRole(string,string,uint256,bool,bool)",
                                  {role(access), "ACME", uint256{access}, uint256{}, uint256{}}),
                "");
        }
    }

    static std::string role(uint64_t access) { return "R" + std::to_string(access); }

    /// Gives the sender the role with this access, and returns the head after that change.
    PoolHead grant(uint64_t access) {
        EXPECT_EQ(test_chain_->send(admin_, "assignAccountRole(address,string,string)",
                                    {uint256::from(sender_), "ACME", role(access)}),
                  "");
        execution::Rules rules;
        rules.chain_id = 1337;
        rules.evm.fork = evm::Fork::prague;
        return {.state = std::shared_ptr<const state::StateView>(test_chain_, &test_chain_->world),
                .rules = rules,
                .base_fee = {},
                .gas_limit = 30'000'000,
                .rights = std::make_shared<permission::Rights>(test_chain_->rules)};
    }

    static Transaction make(std::optional<Address> to, uint64_t value, Bytes data) {
        Transaction tx;
        tx.chain_id = 1337;
        tx.gas_limit = 100'000;
        tx.to = to;
        tx.value = value;
        tx.data = std::move(data);
        return tx;
    }

    Result<void, Rejection> add(TxPool& pool, const Transaction& tx) const {
        RecoveredTransaction recovered{
            {.encoded = std::make_shared<const Bytes>(types::encode_transaction(tx)),
             .hash = types::transaction_hash(tx)},
            tx,
            sender_};
        return pool.add(std::make_shared<const RecoveredTransaction>(std::move(recovered)),
                        Origin::client, 0);
    }

    std::shared_ptr<permission_genesis::testing::TestChain> test_chain_ =
        std::make_shared<permission_genesis::testing::TestChain>();
    Address admin_ = permission_genesis::testing::account(1);
    Address sender_ = permission_genesis::testing::account(50);
};

TEST_F(PoolPermissionsTest, moving_ether_needs_the_right_to_transfer) {
    const Address contract = test_chain_->rules->facade;
    Transaction delegation = make(sender_, 0, {});
    delegation.type = types::TxType::set_code;
    delegation.authorization_list.emplace_back();
    const struct {
        const char* name;
        Transaction tx;
        std::string_view allowed;  ///< Access values, one digit each.
    } cases[] = {
        {"transfer", make(admin_, 1, {}), "1356"},
        {"call", make(contract, 0, {1}), "3457"},
        {"call with value", make(contract, 1, {1}), "35"},
        {"data to an account without code", make(admin_, 0, {1}), "3457"},
        {"data and value to an account without code", make(admin_, 1, {1}), "35"},
        {"deployment", make(std::nullopt, 0, {0}), "2367"},
        {"deployment with value", make(std::nullopt, 1, {0}), "36"},
        {"delegation", delegation, "35"},
    };
    for (uint64_t access = 0; access < 8; ++access) {
        const PoolHead head = grant(access);
        for (const auto& one : cases) {
            SCOPED_TRACE(std::string(one.name) + ", access " + std::to_string(access));
            const bool allowed = one.allowed.contains(static_cast<char>('0' + access));
            TxPool pool({}, head);
            const auto added = add(pool, one.tx);
            EXPECT_EQ(added ? "ok" : to_string(added.error()),
                      allowed ? "ok" : "account does not have permission for the transaction");
            EXPECT_EQ(permission::may_submit(one.tx, test_chain_->acts(sender_)), allowed);
        }
    }
}

// A follower builds no blocks, so only the pool itself can notice that the leader skips it.
TEST_F(PoolPermissionsTest, a_transaction_that_lost_its_permission_expires_on_a_follower) {
    TxPool pool({.lifetime_ms = LIFETIME_MS}, grant(5));
    const Transaction first = make(admin_, 1, {1});
    Transaction second = make(admin_, 0, {1});
    second.nonce = 1;
    ASSERT_TRUE(add(pool, first));
    ASSERT_TRUE(add(pool, second));
    pool.expire(LIFETIME_MS + 1);
    EXPECT_EQ(pool.counts().executable, 2u) << "permitted transactions do not expire";

    pool.on_committed({}, {}, grant(4));
    pool.expire(LIFETIME_MS);
    EXPECT_EQ(pool.counts().executable, 2u) << "the permission may still return";
    pool.expire(LIFETIME_MS + 1);
    EXPECT_EQ(pool.find(types::transaction_hash(first)), nullptr);
    EXPECT_EQ(pool.next_nonce(sender_), 0u);
    pool.expire(LIFETIME_MS + 2);
    EXPECT_TRUE(pool.local_transactions().empty()) << "the second one was behind a nonce gap";
}

}  // namespace
}  // namespace otento::txpool
