#include <server/runtime/contract_allowlist.hpp>

#include <cluster/consensus/member.hpp>
#include <common/base/hex.hpp>
#include <ledger/chain/testing/fixture.hpp>
#include <ledger/permission_genesis/testing/test_chain.hpp>

#include <gtest/gtest.h>

namespace otento::runtime {
namespace {

using permission_genesis::testing::account;

p2p::NodeKey node_key(char digit) {
    return *fixed_from_hex<64>(permission_genesis::testing::key(digit));
}

raft::Configuration cluster_of(std::string_view digits) {
    raft::Configuration out;
    for (const char digit : digits) {
        out.members.push_back(
            {.id = static_cast<uint64_t>(digit - '0'),
             .voter = true,
             .address = consensus::encode_member({.node_key = node_key(digit), .host = "h"})});
    }
    return out;
}

/// Provides a chain whose genesis approves node 1 in the administrators' organisation.
class ContractAllowlistTest : public ::testing::Test {
  protected:
    void update() {
        types::Genesis genesis = chain::testing::genesis();
        test_chain_.add_to(genesis);
        genesis.config.permissions = test_chain_.rules;
        const auto chain =
            chain::testing::open_chain(folder_.path(std::to_string(++looks_)), genesis);
        nodes_.refresh(*chain->view());
    }
    void add(char digit) {
        ASSERT_EQ(test_chain_.send(account(1), "addNode(string,string,string,uint16,uint16)",
                                   {"ACME", permission_genesis::testing::key(digit), "h",
                                    uint256{1}, uint256{2}}),
                  "");
    }

    chain::testing::TempFolder folder_;
    permission_genesis::testing::TestChain test_chain_;
    ContractAllowlist nodes_;
    int looks_ = 0;
};

TEST_F(ContractAllowlistTest, is_enforced_once_most_voters_are_listed) {
    const raft::Configuration members = cluster_of("12");
    EXPECT_EQ(nodes_.permits(node_key('9'), members), std::nullopt) << "the list is not loaded yet";
    update();
    EXPECT_EQ(nodes_.permits(node_key('9'), members), std::nullopt) << "node 2 would be locked out";
    EXPECT_TRUE(nodes_.unapproved_members(members).empty());
    EXPECT_TRUE(nodes_.approves(node_key('1'))) << "also while the list is not enforced";
    EXPECT_FALSE(nodes_.approves(node_key('2')));
    add('2');
    update();
    EXPECT_EQ(nodes_.permits(node_key('9'), members), false);
    EXPECT_TRUE(nodes_.approves(node_key('2')));
}

TEST_F(ContractAllowlistTest, an_unapproved_member_stays_connected_until_it_is_removed) {
    add('2');
    ASSERT_EQ(
        test_chain_.send(account(1), "updateNodeStatus(string,string,string,uint16,uint16,uint256)",
                         {"ACME", permission_genesis::testing::key('2'), "h", uint256{1},
                          uint256{2}, uint256{1}}),
        "");
    update();
    EXPECT_EQ(nodes_.unapproved_members(cluster_of("12")), std::vector<uint64_t>{2});
    EXPECT_EQ(nodes_.permits(node_key('2'), cluster_of("12")), true) << "its vote still counts";
    EXPECT_EQ(nodes_.permits(node_key('2'), cluster_of("1")), false);
    EXPECT_EQ(nodes_.permits(node_key('2'), cluster_of("789")), false)
        << "after a restore with new keys";
}

TEST_F(ContractAllowlistTest, an_unlisted_member_does_not_turn_the_list_off) {
    add('2');
    update();
    raft::Configuration members = cluster_of("128");
    EXPECT_EQ(nodes_.permits(node_key('9'), members), false);
    EXPECT_EQ(nodes_.permits(node_key('8'), members), true) << "its vote counts";
    members.members.back().voter = false;
    EXPECT_EQ(nodes_.permits(node_key('9'), members), false);
    EXPECT_EQ(nodes_.permits(node_key('8'), members), false) << "a learner needs an approval";
}

}  // namespace
}  // namespace otento::runtime
