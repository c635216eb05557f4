#include <server/commands/status_report.hpp>

#include <gtest/gtest.h>

namespace otento::commands {
namespace {

StatusReport status_of(std::string status, std::string members) {
    const auto first = jsonrpc::parse(std::move(status));
    const auto second = jsonrpc::parse(std::move(members));
    return format_status(first->root(), second->root());
}

TEST(StatusReport, lists_the_node_and_its_members) {
    const StatusReport report = status_of(
        R"({"version":"v1","raftId":2,"role":"minter","number":7,"ready":true,"reason":"in sync"})",
        R"([{"raftId":2,"role":"minter","nodeActive":true,"hostname":"a","p2pPort":1,)"
        R"("raftPort":2,"nodeId":"0123456789abcdef0123"}])");
    EXPECT_TRUE(report.ready);
    EXPECT_TRUE(report.text.starts_with("v1  raft ID 2, minter, block 7\nready: in sync\n\n"));
    EXPECT_NE(report.text.find("      2  minter    up      a 1/2 "), std::string::npos);
    EXPECT_TRUE(report.text.ends_with(" 0123456789abcdef…\n"));
}

TEST(StatusReport, a_joining_node_has_no_member_table) {
    const StatusReport report =
        status_of(R"({"role":"","ready":false,"reason":"joining","code":"JOINING"})", "[]");
    EXPECT_FALSE(report.ready);
    EXPECT_TRUE(report.text.ends_with("not a member, block \nnot ready: joining\n"));
    EXPECT_EQ(report.json,
              R"({"role":"","ready":false,"reason":"joining","code":"JOINING","members":[]})");
}

TEST(StatusReport, escapes_control_characters_from_the_node) {
    const StatusReport report = status_of(R"({"reason":"\u001b[2J"})", "[]");
    EXPECT_EQ(report.text.find('\x1b'), std::string::npos);
}

}  // namespace
}  // namespace otento::commands
