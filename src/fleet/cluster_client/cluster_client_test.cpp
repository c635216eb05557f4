#include <fleet/cluster_client/cluster_client.hpp>

#include <gtest/gtest.h>

namespace otento::cluster_client {
namespace {

constexpr std::string_view PLACES =
    R"({"jsonrpc":"2.0","id":1,"result":{"revision":"0x1","members":[)"
    R"({"raftId":1,"nodeId":"aa","p2pPort":30303,"raftPort":50400,"hostname":"10.0.0.1","role":"minter"},)"
    R"({"raftId":7,"nodeId":"bb","p2pPort":30304,"raftPort":50401,"hostname":"10.0.0.2","role":"learner"}]}})";

std::string response(std::string_view autopilot) {
    return "[" + std::string(PLACES) + R"(,{"jsonrpc":"2.0","id":2,)" + std::string(autopilot) +
           R"(},{"jsonrpc":"2.0","id":3,"result":{"raftId":7,"ready":true}}])";
}

Result<NodeStatus, std::string> status_of(std::string text) {
    return parse_node_status({*jsonrpc::parse(std::move(text)), 3});
}

TEST(ClusterClient, combines_the_results_of_several_methods) {
    const auto status = status_of(
        response(R"("result":{"decides":1,"members":[{"raftId":1,"voter":true,"gone":false},)"
                 R"({"raftId":7,"voter":false,"gone":true}]})"));
    ASSERT_TRUE(status) << status.error();
    EXPECT_EQ(status->raft_id, 7u);
    EXPECT_TRUE(status->ready);
    EXPECT_EQ(status->view.leader, 1u);
    const std::vector<reconcile::Member> expected{
        {.raft_id = 1,
         .key = "aa",
         .p2p_address = {.host = "10.0.0.1", .port = 30303},
         .voter = true},
        {.raft_id = 7,
         .key = "bb",
         .p2p_address = {.host = "10.0.0.2", .port = 30304},
         .failed = true}};
    EXPECT_EQ(status->view.members, expected);
}

TEST(ClusterClient, ignores_the_member_list_of_a_node_without_a_leader) {
    const auto status = status_of(response(R"("result":{"decides":null,"members":[]})"));
    ASSERT_TRUE(status);
    EXPECT_TRUE(status->view.members.empty());
    std::string removed = response(R"("error":{"code":-32000,"message":"is no member"})");
    removed.replace(removed.rfind('7'), 1, "9");  // The node's own ID is not among the members.
    const auto outside = status_of(removed);
    ASSERT_TRUE(outside);
    EXPECT_TRUE(outside->view.members.empty());
}

TEST(ClusterClient, reports_why_a_node_did_not_respond) {
    EXPECT_EQ(status_of(R"([{"id":3,"error":{"code":-32601,"message":"no such method"}}])").error(),
              "no such method");
    EXPECT_FALSE(status_of("\"<html>\""));
    EXPECT_FALSE(status_of("[]"));
    ClusterClient nobody;
    EXPECT_EQ(nobody.poll().error(), "the fleet has no running node to query");
    nobody.set_nodes({"http://127.0.0.1:1"});
    EXPECT_NE(nobody.poll().error().find("127.0.0.1:1"), std::string::npos);
    EXPECT_NE(nobody.report_failed(1).error().find("127.0.0.1:1"), std::string::npos);
}

TEST(ClusterClient, reads_the_members_of_a_cluster_that_etcd_orders) {
    const auto status = status_of(response(R"("error":{"code":-32000,"message":"no autopilot"})"));
    ASSERT_TRUE(status);
    EXPECT_TRUE(status->view.ordered_by_etcd);
    EXPECT_EQ(status->view.leader, 1u);
    EXPECT_EQ(status->view.members.size(), 2u);
}

}  // namespace
}  // namespace otento::cluster_client
