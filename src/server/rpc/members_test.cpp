#include <server/rpc/testing/fixture.hpp>

#include <gtest/gtest.h>

namespace otento::rpc {
namespace {

using testing::member;

class MembersTest : public testing::RpcTest {
  protected:
    MembersTest() {
        restart({.modules = {"otento"}});
        backend.cluster.resize(2);
        backend.cluster[0].raft_id = 1;
        backend.cluster[1].raft_id = 2;
    }
    /// Calls otento_members and returns its result, or "" if the call is still waiting.
    std::string ask(const std::string& params) {
        answer.clear();
        dispatcher->handle(
            R"({"jsonrpc":"2.0","id":1,"method":"otento_members","params":)" + params + "}",
            [this](std::string text) { answer = std::move(text); });
        return result();
    }
    std::string result() const {
        const auto document = jsonrpc::parse(answer);
        const auto found = document ? document->root().find("result") : std::nullopt;
        return found ? testing::compact(*found) : "";
    }
    std::string answer;
};

TEST_F(MembersTest, are_told_at_once_where_nothing_is_to_wait_for) {
    const std::string now = ask("[]");
    EXPECT_NE(member(now, "members").find(R"("raftId":2)"), std::string::npos) << now;
    static_cast<void>(ask(R"([{"after":"0x0"}])"));
    interests.announce();
    EXPECT_EQ(result(), now) << "another revision";
    EXPECT_EQ(ask("[]"), now) << "the revision stays while they do";
}

TEST_F(MembersTest, are_awaited_until_they_change_or_the_time_is_over) {
    const std::string revision = member(ask("[]"), "revision");
    const std::string wait = R"([{"after":)" + revision + R"(,"waitMs":1000}])";
    EXPECT_EQ(ask(wait), "");
    interests.announce();
    EXPECT_EQ(result(), "");
    backend.cluster[1].role = "minter";
    interests.announce();
    EXPECT_NE(member(result(), "revision"), revision);
    const std::string later = member(result(), "revision");
    EXPECT_EQ(ask(R"([{"after":)" + later + R"(,"waitMs":1000}])"), "");
    clock.now_ns += 1'000'000'000;
    interests.announce();
    EXPECT_EQ(member(result(), "revision"), later);
}

TEST_F(MembersTest, are_told_to_everybody_when_the_node_stops) {
    const std::string revision = member(ask("[]"), "revision");
    EXPECT_EQ(ask(R"([{"after":)" + revision + "}]"), "");
    interests.member_waits.finish();
    interests.announce();
    EXPECT_EQ(member(result(), "revision"), revision);
}

TEST_F(MembersTest, want_an_object) {
    static_cast<void>(ask(R"(["0x1"])"));
    EXPECT_NE(answer.find("-32602"), std::string::npos) << answer;
}

}  // namespace
}  // namespace otento::rpc
