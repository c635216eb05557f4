#include <server/commands/permission_report.hpp>

#include <gtest/gtest.h>

namespace otento::commands {
namespace {

std::string permissions_of(std::string json) {
    return format_permissions(jsonrpc::parse(std::move(json))->root(), "node.ipc");
}

TEST(PermissionReport, reports_a_chain_without_permission_contracts) {
    EXPECT_NE(permissions_of("null").find("no permission contracts"), std::string::npos);
}

TEST(PermissionReport, groups_entries_by_organisation) {
    EXPECT_EQ(permissions_of(
                  R"({"administrators":"A","organisations":[{"fullOrgId":"A","state":"approved"},)"
                  R"({"fullOrgId":"B","state":"suspended"}],)"
                  R"("roles":[{"orgId":"B","roleId":"R","allows":"read","active":false}],)"
                  R"("accounts":[{"orgId":"A","acctId":"0x1","roleId":"X","state":"active"}],)"
                  R"("nodes":[{"orgId":"B","url":"enode://1","state":"approved"}]})"),
              "\nA  approved, administers the network\n"
              "  account  0x1  X, active\n"
              "\nB  suspended\n"
              "  role     R                read, removed\n"
              "  node     enode://1  approved\n");
}

TEST(PermissionReport, shows_the_command_that_approves_a_pending_change) {
    const std::string text =
        permissions_of(R"({"pending":{"method":"approveOrg","params":[1],"votes":1,"voters":3}})");
    EXPECT_NE(text.find("1 of 3 administrators"), std::string::npos);
    EXPECT_NE(text.find("otento attach 'node.ipc' --exec 'quorumPermission.approveOrg(1, {from:"),
              std::string::npos);
}

}  // namespace
}  // namespace otento::commands
