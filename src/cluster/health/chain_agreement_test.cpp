#include <cluster/health/chain_agreement.hpp>

#include <ledger/chain/chain_rules.hpp>
#include <ledger/chain/testing/fixture.hpp>

#include <gtest/gtest.h>

namespace otento::health {
namespace {

/// This node is voter 1 of 3. It has only block 0 and has applied log entry 5.
class ChainAgreementTest : public ::testing::Test {
  protected:
    ChainAgreementTest() {
        own.self = 1;
        own.leadership.leader = 2;
        own.configuration.members = {{.id = 1, .voter = true, .address = {}},
                                     {.id = 2, .voter = true, .address = {}},
                                     {.id = 3, .voter = true, .address = {}}};
        same = {.blocks = 1, .head = chain_->genesis_hash(), .applied_index = 5, .rules = rules};
        forked = same;
        forked.head[0] ^= 1;
    }
    Disagreement after(const p2p::News& second, const p2p::News& third, uint64_t delay_ms = 0) {
        ChainAgreement agreement;
        agreement.receive(2, second, 0);
        agreement.receive(3, third, 0);
        agreement.compare({.applied_index = 5, .view = chain_->view(), .rules = rules}, own,
                          delay_ms);
        return agreement.current();
    }

    const Hash rules = chain::rules_digest(chain::testing::genesis().config);
    ordering::Status own;
    p2p::News same;
    p2p::News forked;

  private:
    chain::testing::TempFolder folder_;
    std::unique_ptr<chain::Chain> chain_ =
        chain::testing::open_chain(folder_.path("chain"), chain::testing::genesis());
};

TEST_F(ChainAgreementTest, a_follower_is_wrong_only_if_its_leader_has_another_block) {
    EXPECT_EQ(after(same, same), Disagreement{});
    EXPECT_EQ(after(same, forked), Disagreement{});
    EXPECT_NE(after(forked, same).history, "");
}

TEST_F(ChainAgreementTest, a_leader_is_wrong_if_most_of_the_other_voters_contradict_it) {
    own.leadership.leader = 1;
    EXPECT_EQ(after(same, forked).history, "");
    EXPECT_NE(after(forked, forked).history, "");
    forked.halted = true;
    EXPECT_EQ(after(forked, forked).history, "");
}

TEST_F(ChainAgreementTest, a_node_that_skipped_blocks_is_told_apart_from_one_that_lags) {
    p2p::News ahead = forked;
    ahead.blocks = 3;
    ahead.applied_index = 6;
    EXPECT_EQ(after(ahead, ahead).history, "");
    ahead.applied_index = 0;  // Older releases do not report it.
    EXPECT_EQ(after(ahead, ahead).history, "");
    ahead.applied_index = 5;
    EXPECT_NE(after(ahead, ahead).history.find("skipped block 1"), std::string::npos);
}

TEST_F(ChainAgreementTest, an_old_status_does_not_count) {
    EXPECT_EQ(after(forked, forked, ChainAgreement::STATUS_LIFETIME_MS + 1), Disagreement{});
}

TEST_F(ChainAgreementTest, other_rules_are_reported_and_outvote_the_node_only_as_a_majority) {
    types::ChainConfig config = chain::testing::genesis().config;
    config.forks.osaka_time = 2'000'000'000;
    p2p::News scheduled = same;
    scheduled.rules = chain::rules_digest(config);
    EXPECT_NE(after(same, scheduled).rules.find("member 3"), std::string::npos);
    EXPECT_FALSE(after(same, scheduled).outvoted_on_rules);
    EXPECT_TRUE(after(scheduled, scheduled).outvoted_on_rules);
    scheduled.rules = {};  // Older releases do not report them.
    EXPECT_EQ(after(scheduled, scheduled), Disagreement{});
}

}  // namespace
}  // namespace otento::health
