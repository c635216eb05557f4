#include <ledger/config/permission_rules.hpp>

#include <common/text/testing/temporary_folder.hpp>
#include <common/text/text_file.hpp>
#include <ledger/config/genesis.hpp>

#include <gtest/gtest.h>

namespace otento::config {
namespace {

using types::PermissionRules;

const std::string NODE =
    "enode://" + std::string(128, '7') + "@10.0.0.1:30303?discport=0&raftport=50400";

std::string genesis_with(const std::string& permissions) {
    return R"({"config": {"chainId": 7, "otento": {"freeGas": true, "permissions": )" +
           permissions + R"(}}, "difficulty": "0x0", "gasLimit": "0xb2d05e00", "alloc": {}})";
}

TEST(PermissionRules, a_new_chain_names_its_administrators) {
    const auto genesis = parse_genesis(genesis_with(
        R"({"nwAdminOrg": "ACME", "accounts": ["0x00000000000000000000000000000000000000a1"], "nodes": [")" +
        NODE + R"("]})"));
    ASSERT_TRUE(genesis) << genesis.error().message;
    const PermissionRules& rules = *genesis->config.permissions;
    EXPECT_EQ(rules.admin_organisation, "ACME");
    EXPECT_EQ(rules.first_administrators.size(), 1u);
    EXPECT_EQ(rules.first_nodes.at(0).raft_port, 50400);
    EXPECT_EQ(rules.depth, 4u);
    EXPECT_NE(rules.facade, rules.upgradable);
    const auto again = parse_genesis(print_genesis(*genesis));
    ASSERT_TRUE(again) << again.error().message;
    EXPECT_EQ(*again->config.permissions, rules);
}

TEST(PermissionRules, a_new_chain_needs_the_keys_that_cannot_be_added_later) {
    const auto refused = [](const std::string& permissions, std::string_view why) {
        const auto genesis = parse_genesis(genesis_with(permissions));
        ASSERT_FALSE(genesis);
        EXPECT_NE(genesis.error().message.find(why), std::string::npos) << genesis.error().message;
    };
    refused("{}", "nwAdminOrg");
    refused(R"({"nwAdminOrg": "ACME & SONS", "accounts": []})", "nwAdminOrg");
    refused(R"({"nwAdminOrg": "ACME", "accounts": []})", "accounts");
    refused(R"({"nwAdminOrg": "ACME", "accounts": ["0x12"]})",
            "config.otento.permissions.accounts[0]");
    refused(R"({"nwAdminOrg": "ACME", "accounts": [], "nodes": ["enode://12@h:1"]})", "nodes[0]");
}

class PermissionConfig : public ::testing::Test {
  protected:
    Result<PermissionRules, Error> load(std::string without, std::string more = "") {
        std::string text = R"({"permissionModel": "v1",
 "upgrdableAddress": "0x0000000000000000000000000000000000000001",
 "interfaceAddress": "0x0000000000000000000000000000000000000002",
 "implAddress": "0x0000000000000000000000000000000000000003",
 "nodeMgrAddress": "0x0000000000000000000000000000000000000004",
 "accountMgrAddress": "0x0000000000000000000000000000000000000005",
 "roleMgrAddress": "0x0000000000000000000000000000000000000006",
 "voterMgrAddress": "0x0000000000000000000000000000000000000007",
 "orgMgrAddress": "0x0000000000000000000000000000000000000008",
 "nwAdminOrg": "INITORG", "nwAdminRole": "NWADMIN", "orgAdminRole": "OADMIN",
 "accounts": ["0x00000000000000000000000000000000000000a1"],
 "subOrgBreadth": 3, "subOrgDepth": 5)";
        if (const size_t at = text.find("\"" + without + "\""); at != std::string::npos) {
            text.replace(at + 1, 1, "_");
        }
        const std::string path = folder_.path() + "/permission-config.json";
        EXPECT_TRUE(text::write_text_file(path, text + more + "}", false));
        return load_permission_config(path);
    }

    text::testing::TemporaryFolder folder_;
};

TEST_F(PermissionConfig, is_read_as_goquorum_wrote_it) {
    const auto rules = load("-");
    ASSERT_TRUE(rules) << rules.error().message;
    EXPECT_EQ(rules->model, PermissionRules::Model::v1);
    EXPECT_EQ(rules->organisations[19], 8);
    EXPECT_EQ(rules->upgradable[19], 1);
    EXPECT_EQ(rules->breadth, 3u);
    EXPECT_EQ(load("upgrdableAddress",
                   R"(, "upgradableAddress": "0x0000000000000000000000000000000000000009")")
                  ->upgradable[19],
              9)
        << "the spelling of its manual";
}

TEST_F(PermissionConfig, is_rejected_with_goquorums_messages) {
    EXPECT_NE(load("accounts").error().message.find("no accounts given in permission-config.json"),
              std::string::npos);
    EXPECT_NE(load("subOrgDepth").error().message.find("sub org breadth depth not passed"),
              std::string::npos);
    EXPECT_NE(load("implAddress").error().message.find("missing contract addresses"),
              std::string::npos);
    EXPECT_NE(load("-", R"(, "permissionModel": "v3")").error().message.find("invalid permissions"),
              std::string::npos);
}

}  // namespace
}  // namespace otento::config
