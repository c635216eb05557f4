// Tests otento_awaitBlock with blocks that do not exist yet.
#include <server/rpc/testing/fixture.hpp>

#include <gtest/gtest.h>

namespace otento::rpc {
namespace {

class BlockWaitsTest : public testing::RpcTest {
  protected:
    BlockWaitsTest() { restart({.modules = {"otento"}}); }
    void request(const std::string& params) {
        answer.clear();
        dispatcher->handle(
            R"({"jsonrpc":"2.0","id":1,"method":"otento_awaitBlock","params":)" + params + "}",
            [this](std::string text) { answer = std::move(text); });
        interests.announce();
    }
    std::string answer;
};

TEST_F(BlockWaitsTest, complete_when_the_block_arrives_or_at_the_deadline) {
    request(R"(["0x0",1000])");
    EXPECT_NE(answer.find(R"("result":"0x0")"), std::string::npos) << "it is there";
    request(R"(["0x1",1000])");
    EXPECT_EQ(answer, "");
    chain().mine({});
    interests.announce();
    EXPECT_NE(answer.find(R"("result":"0x1")"), std::string::npos) << answer;
    request(R"(["0x2",1000])");
    clock.now_ns += 999'999'999;
    EXPECT_LE(interests.announce(), std::chrono::milliseconds(1));
    EXPECT_EQ(answer, "");
    clock.now_ns += 1;
    interests.announce();
    EXPECT_NE(answer.find(R"("result":"0x1")"), std::string::npos) << "the newest one";
}

TEST_F(BlockWaitsTest, end_with_the_node) {
    request(R"(["0x9",1000])");
    EXPECT_EQ(answer, "");
    interests.member_waits.finish();
    interests.announce();
    EXPECT_NE(answer.find(R"("result":"0x0")"), std::string::npos) << answer;
}

}  // namespace
}  // namespace otento::rpc
