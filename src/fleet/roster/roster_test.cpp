#include <fleet/roster/roster.hpp>

#include <gtest/gtest.h>

namespace otento::roster {
namespace {

constexpr std::string_view PLACES =
    R"({"jsonrpc":"2.0","id":1,"result":{"revision":"0x1","members":[)"
    R"({"raftId":1,"nodeId":"aa","p2pPort":30303,"raftPort":50400,"hostname":"10.0.0.1","role":"minter"},)"
    R"({"raftId":7,"nodeId":"bb","p2pPort":30304,"raftPort":50401,"hostname":"10.0.0.2","role":"learner"}]}})";

std::string answer(std::string_view pilot) {
    return "[" + std::string(PLACES) + R"(,{"jsonrpc":"2.0","id":2,)" + std::string(pilot) +
           R"(},{"jsonrpc":"2.0","id":3,"result":{"raftId":7,"ready":true}}])";
}

TEST(Roster, joins_what_a_node_says_in_several_methods) {
    const auto word = read_word(
        answer(R"("result":{"decides":1,"members":[{"raftId":1,"voter":true,"gone":false},)"
               R"({"raftId":7,"voter":false,"gone":true}]})"));
    ASSERT_TRUE(word) << word.error();
    EXPECT_EQ(word->raft_id, 7u);
    EXPECT_TRUE(word->ready);
    EXPECT_EQ(word->view.leader, 1u);
    const std::vector<reconcile::Member> expected{
        {.raft_id = 1, .key = "aa", .place = {.host = "10.0.0.1", .port = 30303}, .voter = true},
        {.raft_id = 7, .key = "bb", .place = {.host = "10.0.0.2", .port = 30304}, .gone = true}};
    EXPECT_EQ(word->view.members, expected);
}

TEST(Roster, does_not_take_the_word_of_a_node_without_leader) {
    const auto word = read_word(answer(R"("result":{"decides":null,"members":[]})"));
    ASSERT_TRUE(word);
    EXPECT_TRUE(word->view.members.empty());
    std::string removed = answer(R"("error":{"code":-32000,"message":"is no member"})");
    removed.replace(removed.rfind('7'), 1, "9");  // Its own ID is not among the members.
    const auto outside = read_word(removed);
    ASSERT_TRUE(outside);
    EXPECT_TRUE(outside->view.members.empty());
}

TEST(Roster, says_what_kept_a_node_from_answering) {
    EXPECT_EQ(read_word(R"([{"id":3,"error":{"code":-32601,"message":"no such method"}}])").error(),
              "no such method");
    EXPECT_FALSE(read_word("<html>"));
    EXPECT_FALSE(read_word("[]"));
    Roster nobody;
    EXPECT_EQ(nobody.look().error(), "no node is known");
    nobody.set_nodes({"http://127.0.0.1:1"});
    EXPECT_NE(nobody.look().error().find("127.0.0.1:1"), std::string::npos);
    EXPECT_NE(nobody.report_gone(1).error().find("127.0.0.1:1"), std::string::npos);
}

TEST(Roster, reads_the_members_of_a_cluster_that_etcd_orders) {
    const auto word = read_word(answer(R"("error":{"code":-32000,"message":"no autopilot"})"));
    ASSERT_TRUE(word);
    EXPECT_TRUE(word->view.ordered_by_etcd);
    EXPECT_EQ(word->view.leader, 1u);
    EXPECT_EQ(word->view.members.size(), 2u);
}

}  // namespace
}  // namespace otento::roster
