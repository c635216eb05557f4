#include <ledger/permission_genesis/testing/test_chain.hpp>

#include <gtest/gtest.h>

namespace otento::permission_genesis {
namespace {

using testing::account;
using testing::key;
using testing::Registry;

class PermissionGenesis : public ::testing::Test, public testing::TestChain {};

TEST_F(PermissionGenesis, writes_its_contracts_once) {
    types::Genesis genesis;
    genesis.config.permissions = rules;
    genesis.alloc[account(1)].balance = 5;
    ASSERT_TRUE(write_contracts(genesis));
    const size_t accounts = genesis.alloc.size();
    const Bytes code = genesis.alloc[rules->facade].code;
    ASSERT_TRUE(write_contracts(genesis));
    EXPECT_EQ(accounts, genesis.alloc.size());
    EXPECT_EQ(accounts, 9u) << "eight contracts, and whoever was there";
    EXPECT_EQ(code, genesis.alloc[rules->facade].code);
}

TEST_F(PermissionGenesis, begins_with_its_administrators) {
    const Registry all = registry();
    ASSERT_EQ(all.organisations().size(), 1u);
    EXPECT_EQ(all.organisations()[0].full_id, "ACME");
    EXPECT_EQ(all.organisations()[0].status, 2u);
    ASSERT_EQ(all.accounts().size(), 3u);
    EXPECT_EQ(all.accounts()[0].role, "ADMIN");
    EXPECT_TRUE(all.accounts()[0].is_admin);
    ASSERT_EQ(all.nodes().size(), 1u);
    EXPECT_EQ(all.nodes()[0].url, "enode://" + key('1') + "@10.0.0.1:7?discport=0&raftport=8");
    EXPECT_TRUE(all.is_approved_node(key('1')));
    EXPECT_FALSE(all.is_approved_node(key('2')));
    EXPECT_EQ(all.roles().at(0).access, 3u);
    EXPECT_EQ(acts(account(1)), 7);
    EXPECT_EQ(acts(account(9)), 0) << "nobody knows it";
    EXPECT_EQ(send(account(1), "setPolicy(string,string,string)", {"A", "B", "C"}),
              "Incorrect network boot status");
}

TEST_F(PermissionGenesis, takes_an_organisation_in_by_a_majority) {
    EXPECT_EQ(add_org(account(9), "SUN", '2', 20),
              "Operation can be performed by network admin only. Account not a network admin.");
    EXPECT_EQ(add_org(account(1), "SUN & CO", '2', 20), "Org id cannot contain special characters");
    ASSERT_EQ(add_org(account(1), "SUN", '2', 20), "");
    const permission::Proposal waits = registry().proposal();
    EXPECT_EQ(waits.kind, 1u);
    EXPECT_EQ(waits.organisation, "SUN");
    EXPECT_EQ(waits.node, key('2'));
    EXPECT_EQ(waits.account, account(20));
    EXPECT_EQ(waits.voters, 3u);
    EXPECT_EQ(acts(account(20)), 0);
    EXPECT_EQ(add_org(account(2), "MOON", '3', 21),
              "Pending approvals for the organization. Approve first");
    EXPECT_EQ(approve_org(account(1), "SUN", '2', 99), "Nothing to approve");
    ASSERT_EQ(approve_org(account(1), "SUN", '2', 20), "");
    EXPECT_EQ(registry().proposal().votes, 1u);
    EXPECT_EQ(approve_org(account(1), "SUN", '2', 20), "cannot double vote");
    EXPECT_EQ(acts(account(20)), 0) << "one of three is none";
    ASSERT_EQ(approve_org(account(2), "SUN", '2', 20), "");
    EXPECT_EQ(acts(account(20)), 7);
    EXPECT_TRUE(registry().is_approved_node(key('2')));
    EXPECT_EQ(registry().proposal().kind, 0u);
}

TEST_F(PermissionGenesis, gives_each_access_what_it_allows) {
    const auto expect = [this](uint64_t access, uint8_t acts) {
        const std::string role = "R" + std::to_string(access);
        ASSERT_EQ(send(account(1), "addNewRole(string,string,uint256,bool,bool)",
                       {role, "ACME", uint256{access}, uint256{0}, uint256{0}}),
                  "");
        ASSERT_EQ(send(account(1), "assignAccountRole(address,string,string)",
                       {uint256::from(account(30 + access)), "ACME", role}),
                  "");
        EXPECT_EQ(this->acts(account(30 + access)), acts) << "access " << access;
        // The contract's own check must agree, because tools query it.
        const struct {
            permission::Act act;
            Address to;
            Bytes data;
        } acts_of_contract[] = {{permission::Act::transfer, account(1), {}},
                                {permission::Act::deploy, {}, {1}},
                                {permission::Act::call, account(1), {1}}};
        for (const auto& one : acts_of_contract) {
            const Bytes answer =
                ask("transactionAllowed(address,address,uint256,uint256,uint256,bytes)",
                    {uint256::from(account(30 + access)), uint256::from(one.to), uint256{0},
                     uint256{0}, uint256{0}, std::string(as_text(one.data))});
            ASSERT_FALSE(answer.empty());
            EXPECT_EQ(answer.back() != 0, (acts & static_cast<uint8_t>(one.act)) != 0)
                << "access " << access << ", act " << static_cast<int>(one.act);
        }
    };
    constexpr uint8_t TRANSFER = 1;
    constexpr uint8_t DEPLOY = 2;
    constexpr uint8_t CALL = 4;
    expect(0, 0);
    expect(1, TRANSFER);
    expect(2, DEPLOY);
    expect(3, TRANSFER | DEPLOY | CALL);
    expect(4, CALL);
    expect(5, TRANSFER | CALL);
    expect(6, TRANSFER | DEPLOY);
    expect(7, CALL | DEPLOY);
}

TEST_F(PermissionGenesis, stops_a_suspended_organisation_and_its_sub_organisations) {
    ASSERT_EQ(add_org(account(1), "SUN", '2', 20), "");
    approve_org(account(1), "SUN", '2', 20);
    approve_org(account(2), "SUN", '2', 20);
    ASSERT_EQ(send(account(20), "addSubOrg(string,string,string,string,uint16,uint16)",
                   {"SUN", "RAY", "", "", uint256{0}, uint256{0}}),
              "");
    ASSERT_EQ(send(account(20), "addNewRole(string,string,uint256,bool,bool)",
                   {"CLERK", "SUN", uint256{1}, uint256{0}, uint256{0}}),
              "");
    ASSERT_EQ(send(account(20), "assignAccountRole(address,string,string)",
                   {uint256::from(account(21)), "SUN.RAY", "CLERK"}),
              "");
    EXPECT_EQ(acts(account(21)), 1) << "by a role of the organisation above";
    ASSERT_EQ(send(account(1), "updateOrgStatus(string,uint256)", {"SUN", uint256{1}}), "");
    EXPECT_EQ(acts(account(21)), 1) << "only proposed";
    for (const uint64_t voter : {1u, 2u}) {
        ASSERT_EQ(send(account(voter), "approveOrgStatus(string,uint256)", {"SUN", uint256{1}}),
                  "");
    }
    EXPECT_EQ(acts(account(20)), 0);
    EXPECT_EQ(acts(account(21)), 0);
}

TEST_F(PermissionGenesis, cannot_be_locked_up) {
    EXPECT_EQ(send(account(1), "updateAccountStatus(string,address,uint256)",
                   {"ACME", uint256::from(account(2)), uint256{1}}),
              "Operation not allowed")
        << "nobody takes an administrator's rights away alone";
    const std::string assign = "assignAccountRole(address,string,string)";
    ASSERT_EQ(send(account(1), "addNewRole(string,string,uint256,bool,bool)",
                   {"CLERK", "ACME", uint256{1}, uint256{0}, uint256{0}}),
              "");
    for (const uint64_t leaves : {1u, 2u}) {
        ASSERT_EQ(send(account(leaves), assign, {uint256::from(account(leaves)), "ACME", "CLERK"}),
                  "");
    }
    EXPECT_NE(send(account(3), assign, {uint256::from(account(3)), "ACME", "CLERK"})
                  .find("last network administrator"),
              std::string::npos);
    EXPECT_NE(send(account(3), "updateNodeStatus(string,string,string,uint16,uint16,uint256)",
                   {"ACME", key('1'), "h", uint256{1}, uint256{2}, uint256{1}})
                  .find("last approved node"),
              std::string::npos);
}

TEST_F(PermissionGenesis, does_not_wait_for_ever_for_lost_keys) {
    constexpr uint64_t DAY = 86'400;
    ASSERT_EQ(add_org(account(1), "SUN", '2', 20), "");
    EXPECT_NE(send(account(2), "withdrawPendingOp()", {}, 1000 + DAY / 2).find("for a day"),
              std::string::npos);
    ASSERT_EQ(send(account(2), "withdrawPendingOp()", {}, 1000 + DAY), "");
    EXPECT_EQ(registry().organisations().size(), 1u);
    ASSERT_EQ(add_org(account(1), "SUN", '2', 20), "") << "as if it had never been proposed";
    ASSERT_EQ(send(account(1), "approveOrg(string,string,string,uint16,uint16,address)",
                   {"SUN", key('2'), "h", uint256{1}, uint256{2}, uint256::from(account(20))},
                   1000 + 31 * DAY),
              "");
    EXPECT_EQ(acts(account(20)), 7) << "who said nothing for a month agrees";
}

TEST_F(PermissionGenesis, remembers_rights_until_a_block_changes_them) {
    auto rights = std::make_shared<permission::Rights>(rules);
    types::Transaction tx;
    tx.to = account(1);
    EXPECT_FALSE(rights->may(tx, account(20), world));
    state::StateDiff other;
    other.accounts[account(5)];
    EXPECT_EQ(permission::Rights::after(rights, other), rights);
    ASSERT_EQ(add_org(account(1), "SUN", '2', 20), "");
    approve_org(account(1), "SUN", '2', 20);
    approve_org(account(2), "SUN", '2', 20);
    EXPECT_FALSE(rights->may(tx, account(20), world)) << "by the state that they are of";
    state::StateDiff change;
    change.accounts[rules->accounts];
    const auto next = permission::Rights::after(rights, change);
    EXPECT_TRUE(next->may(tx, account(20), world));
}

}  // namespace
}  // namespace otento::permission_genesis
