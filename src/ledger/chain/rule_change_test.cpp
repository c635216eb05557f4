#include <common/base/clock.hpp>
#include <common/base/hex.hpp>
#include <ledger/chain/block_store.hpp>
#include <ledger/chain/rule_change.hpp>
#include <ledger/chain/testing/fixture.hpp>

#include <gtest/gtest.h>

namespace otento::chain {
namespace {

using evm::Fork;
using Action = RuleChange::Action;

class RuleChanges : public ::testing::Test {
  protected:
    RuleChanges() { genesis.config.forks.osaka_time.reset(); }

    void open() {
        chain.reset();
        chain = testing::open_chain(folder.path("chain"), genesis);
    }
    void use_goquorum_rules() {
        types::ForkSchedule& forks = genesis.config.forks;
        forks.london_block = forks.paris_block = std::nullopt;
        forks.shanghai_time = forks.cancun_time = forks.prague_time = std::nullopt;
        genesis.config.rule_set = types::RuleSet::classic;
        genesis.config.classic.upgrade_block = 0;
    }
    RuleChange plan(Fork to, uint64_t at) const {
        RuleChange out = plan_rule_change(chain->config(), {chain->head_number() + 1, 100}, to);
        out.at = at;
        return out;
    }
    Result<PendingPtr, BlockFault> build(const RuleChange& change, uint64_t timestamp,
                                         const PendingPtr& parent = nullptr) {
        testing::ListSource none({});
        BuildRequest request;
        request.header = {.timestamp = timestamp, .rule_change = encode_rule_change(change)};
        request.source = &none;
        request.allow_empty = true;
        return chain->build(parent, request);
    }
    void record(const RuleChange& change, uint64_t timestamp) {
        ASSERT_TRUE(chain->commit(*build(change, timestamp), 0));
    }
    void pay(uint64_t timestamp) {
        const auto payment =
            testing::transfer(testing::key(1), nonce++, testing::key(2).address, 1);
        ASSERT_TRUE(chain->commit(testing::build(*chain, nullptr, {payment}, timestamp), 0));
    }
    execution::Rules rules(uint64_t timestamp) const {
        return chain->next_rules(nullptr, timestamp);
    }

    testing::TempFolder folder;
    types::Genesis genesis = testing::genesis();
    std::unique_ptr<Chain> chain;
    uint64_t nonce = 0;
};

TEST_F(RuleChanges, a_record_has_exactly_one_encoding) {
    const RuleChange change{
        .sequence = 3, .from = Fork::prague, .to = Fork::osaka, .by_time = true, .at = 0x1234};
    const Hash word = encode_rule_change(change);
    EXPECT_EQ(to_hex(word), "6f74656e746f0101000000030d0e010000000000000000000000000000001234");
    EXPECT_EQ(decode_rule_change(word), change);
    EXPECT_FALSE(decode_rule_change(Hash{}));
    for (size_t bit = 0; bit < 8 * Hash::SIZE; ++bit) {
        Hash other = word;
        other.bytes[bit / 8] ^= static_cast<uint8_t>(1U << (bit % 8));
        EXPECT_NE(decode_rule_change(other), change) << bit;
    }
}

TEST_F(RuleChanges, a_fork_applies_from_its_time_on_another_node_and_after_a_restart) {
    open();
    const auto follower = testing::open_chain(folder.path("follower"), genesis);
    const PendingPtr block = *build(plan(Fork::osaka, 200), 100);
    EXPECT_EQ(chain->next_rules(block, 200).fork(), Fork::osaka);
    EXPECT_EQ(rules(200).fork(), Fork::prague) << "the block is not committed yet";
    ASSERT_TRUE(follower->commit(testing::replay(*follower, nullptr, block), 0));
    EXPECT_EQ(follower->next_rules(nullptr, 200).fork(), Fork::osaka);

    ASSERT_TRUE(chain->commit(block, 0));
    pay(200);
    open();
    EXPECT_EQ(execution::rules_at(chain->config(), 1, 199).fork(), Fork::prague);
    EXPECT_EQ(rules(200).fork(), Fork::osaka);
    EXPECT_EQ(rules(200).tx_gas_max, UINT64_MAX);
    EXPECT_FALSE(chain->genesis_config().forks.osaka_time);
}

TEST_F(RuleChanges, a_fork_can_be_cancelled_only_before_it_applies) {
    open();
    record(plan(Fork::osaka, 200), 100);
    const RuleChange cancel{.sequence = 1, .action = Action::cancel};
    EXPECT_TRUE(build(cancel, 200).error().detail.contains("too late"));
    record(cancel, 199);
    EXPECT_EQ(rules(200).fork(), Fork::prague);

    RuleChange capped = plan(Fork::osaka, 300);
    capped.caps_gas = true;
    record(capped, 250);
    open();
    EXPECT_EQ(rules(299).fork(), Fork::prague);
    EXPECT_EQ(rules(300).tx_gas_max, execution::TX_GAS_MAX_OSAKA);
}

TEST_F(RuleChanges, a_repeated_past_or_backward_change_is_invalid) {
    open();
    const RuleChange change = plan(Fork::osaka, 200);
    EXPECT_TRUE(build(change, 200).error().detail.contains("not in the future"));
    EXPECT_TRUE(build(plan(Fork::cancun, 200), 100).error().detail.contains("at the fork prague"));
    EXPECT_TRUE(
        build({.action = Action::cancel}, 100).error().detail.contains("no scheduled fork"));
    const PendingPtr first = *build(change, 100);
    EXPECT_TRUE(build(change, 101, first).error().detail.contains("another rule change"));
    ASSERT_TRUE(chain->commit(first, 0));
    EXPECT_TRUE(build(plan(Fork::osaka, 300), 101).error().detail.contains("cancel it first"));
}

TEST_F(RuleChanges, the_switch_keeps_nanoseconds_and_large_gas_limits) {
    use_goquorum_rules();
    open();
    const uint64_t now_ns = 100 * NS_PER_SECOND;
    record(plan(Fork::cancun, 3), now_ns);
    pay(now_ns + 1);
    EXPECT_EQ(chain->head()->block->header.base_fee_per_gas, std::nullopt);
    pay(now_ns + 2);
    EXPECT_EQ(chain->head()->block->header.timestamp, now_ns + 2);
    EXPECT_EQ(chain->config().rule_set_at(3), types::RuleSet::otento);
    EXPECT_TRUE(rules(now_ns).free_gas);

    record(plan(Fork::osaka, 200), now_ns + 3);
    open();
    EXPECT_EQ(rules(200 * NS_PER_SECOND - 1).fork(), Fork::cancun);
    EXPECT_EQ(rules(200 * NS_PER_SECOND).fork(), Fork::osaka);
    EXPECT_EQ(rules(200 * NS_PER_SECOND).tx_gas_max, UINT64_MAX);
}

TEST_F(RuleChanges, a_chain_before_london_takes_all_forks_at_one_block) {
    use_goquorum_rules();
    genesis.config.rule_set = types::RuleSet::otento;
    open();
    ASSERT_FALSE(plan(Fork::osaka, 3).by_time);
    record(plan(Fork::osaka, 3), 100);
    EXPECT_EQ(rules(101).fork(), Fork::berlin);
    pay(101);
    EXPECT_EQ(rules(102).fork(), Fork::osaka);
    pay(102);
}

TEST_F(RuleChanges, a_genesis_file_cannot_drop_a_fork_that_blocks_have_passed) {
    genesis.config.forks.osaka_time = 200;
    open();
    pay(199);
    genesis.config.forks.osaka_time = 300;
    open();
    pay(300);
    chain.reset();
    genesis.config.forks.osaka_time = 301;
    const auto opened = Chain::open({.path = folder.path("chain"), .genesis = genesis});
    ASSERT_FALSE(opened);
    EXPECT_EQ(opened.error().error, ChainError::fork_dropped);
}

TEST_F(RuleChanges, a_genesis_file_cannot_schedule_a_fork_that_a_record_would_hide) {
    open();
    record(plan(Fork::osaka, 200), 100);
    chain.reset();
    for (const uint64_t time : {0UL, 150UL, 300UL}) {
        genesis.config.forks.osaka_time = time;
        const auto opened = Chain::open({.path = folder.path("chain"), .genesis = genesis});
        ASSERT_FALSE(opened) << time;
        EXPECT_TRUE(opened.error().detail.contains("conflicts with the ledger"));
    }
    chain = testing::open_chain(folder.path("other"), genesis);
    EXPECT_TRUE(build(plan(Fork::osaka, 200), 100).error().detail.contains("a later fork"));
}

TEST_F(RuleChanges, a_genesis_file_cannot_add_a_switch_beside_a_recorded_one) {
    use_goquorum_rules();
    open();
    record(plan(Fork::cancun, 9), NS_PER_SECOND);
    chain.reset();
    genesis.config.classic.switch_block = 5;
    EXPECT_FALSE(Chain::open({.path = folder.path("chain"), .genesis = genesis}));
}

TEST_F(RuleChanges, a_record_hides_the_genesis_hash_from_releases_that_would_ignore_it) {
    open();
    const Hash hash = chain->genesis_hash();
    const auto has_plain_hash = [&] {
        for (database::ColumnId column = 0; column <= BlockStore::log_index_column(); ++column) {
            if (*chain->store().get(column, bytes_of("genesis")) == to_bytes(hash)) {
                return true;
            }
        }
        return false;
    };
    EXPECT_TRUE(has_plain_hash());
    record(plan(Fork::osaka, 200), 100);
    EXPECT_FALSE(has_plain_hash());
    open();
    EXPECT_EQ(chain->genesis_hash(), hash);
}

TEST_F(RuleChanges, the_total_difficulty_stops_growing_at_the_switch) {
    use_goquorum_rules();
    genesis.difficulty = 200'000;
    open();
    record(plan(Fork::osaka, 30), NS_PER_SECOND);
    uint256 total = genesis.difficulty + chain->head()->block->header.difficulty;
    for (uint64_t number = 2; number < 33; ++number) {
        pay(number * NS_PER_SECOND);
        total += chain->head()->block->header.difficulty;
        EXPECT_EQ(chain->view()->total_difficulty(number), total) << number;
    }
    open();
    EXPECT_EQ(chain->view()->total_difficulty(32), total);
    EXPECT_EQ(chain->view()->total_difficulty(0), genesis.difficulty);
}

}  // namespace
}  // namespace otento::chain
