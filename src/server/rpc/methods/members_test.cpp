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
    std::string request(const std::string& params) {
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

TEST_F(MembersTest, are_returned_at_once_without_a_current_revision) {
    const std::string now = request("[]");
    EXPECT_NE(member(now, "members").find(R"("raftId":2)"), std::string::npos) << now;
    static_cast<void>(request(R"([{"after":"0x0"}])"));
    interests.announce();
    EXPECT_EQ(result(), now) << "another revision";
    EXPECT_EQ(request("[]"), now) << "the revision stays while they do";
}

TEST_F(MembersTest, are_awaited_until_they_change_or_the_time_is_over) {
    const std::string revision = member(request("[]"), "revision");
    const std::string wait = R"([{"after":)" + revision + R"(,"waitMs":1000}])";
    EXPECT_EQ(request(wait), "");
    interests.announce();
    EXPECT_EQ(result(), "");
    backend.cluster[1].role = "minter";
    interests.announce();
    EXPECT_NE(member(result(), "revision"), revision);
    const std::string later = member(result(), "revision");
    EXPECT_EQ(request(R"([{"after":)" + later + R"(,"waitMs":1000}])"), "");
    clock.now_ns += 1'000'000'000;
    interests.announce();
    EXPECT_EQ(member(result(), "revision"), later);
}

TEST_F(MembersTest, are_returned_to_all_waiters_when_the_node_stops) {
    const std::string revision = member(request("[]"), "revision");
    EXPECT_EQ(request(R"([{"after":)" + revision + "}]"), "");
    interests.member_waits.finish();
    interests.announce();
    EXPECT_EQ(member(result(), "revision"), revision);
}

TEST_F(MembersTest, the_parameter_must_be_an_object) {
    static_cast<void>(request(R"(["0x1"])"));
    EXPECT_NE(answer.find("-32602"), std::string::npos) << answer;
}

}  // namespace
}  // namespace otento::rpc
