// Checks the OpenRPC document against the method table, and the table against the methods'
// behaviour.
#include <server/rpc/testing/fixture.hpp>

#include <gtest/gtest.h>

#include <set>

namespace otento::rpc {
namespace {

using testing::compact;

class DiscoverTest : public testing::RpcTest {
  protected:
    DiscoverTest() { restart({.modules = all_modules()}); }
};

TEST_F(DiscoverTest, the_document_lists_what_is_served) {
    std::set<std::string> expected = {"rpc_modules", "rpc.discover"};
    for (const Method& method : all_methods()) {
        expected.emplace(method.name);
    }
    const auto document = jsonrpc::parse(call("rpc.discover"));
    ASSERT_TRUE(document);
    EXPECT_EQ(document->root().find("openrpc")->text(), "1.3.2");
    EXPECT_EQ(document->root().find("info")->find("version")->text(), "Otento/test");
    std::set<std::string> listed;
    const auto methods = *document->root().find("methods");
    for (const auto method : methods) {
        const std::string name(method.find("name")->text());
        EXPECT_TRUE(listed.insert(name).second) << name;
        EXPECT_FALSE(method.find("result")->find("description")->text().empty()) << name;
    }
    EXPECT_EQ(listed, expected);
}

TEST_F(DiscoverTest, every_method_has_a_summary_of_one_sentence) {
    const auto document = jsonrpc::parse(call("rpc.discover"));
    ASSERT_TRUE(document);
    const auto methods = *document->root().find("methods");
    for (const auto method : methods) {
        const std::string name(method.find("name")->text());
        const std::string summary(method.find("summary")->text());
        ASSERT_FALSE(summary.empty()) << name;
        EXPECT_TRUE(summary.front() >= 'A' && summary.front() <= 'Z') << name;
        EXPECT_TRUE(summary.ends_with('.')) << name;
        EXPECT_EQ(summary.find(". "), std::string::npos) << name;
    }
}

TEST_F(DiscoverTest, modules_that_are_off_are_not_listed) {
    restart({.modules = {"net"}});
    const std::string document = call("rpc.discover");
    EXPECT_NE(document.find("net_version"), std::string::npos);
    EXPECT_EQ(document.find("eth_"), std::string::npos);
}

TEST_F(DiscoverTest, parameters_have_names_and_kinds) {
    const auto document = jsonrpc::parse(call("rpc.discover"));
    ASSERT_TRUE(document);
    const auto methods = *document->root().find("methods");
    for (const auto method : methods) {
        if (method.find("name")->text() == "eth_getStorageAt") {
            EXPECT_EQ(compact(*method.find("params")),
                      R"([{"name":"address","required":true,)"
                      R"("schema":{"type":"string","pattern":"^0x[0-9a-fA-F]{40}$"}},)"
                      R"({"name":"slot","required":true,"schema":{}},)"
                      R"({"name":"block","required":false,"schema":{}}])");
            return;
        }
    }
    ADD_FAILURE() << "eth_getStorageAt is not listed";
}

/// Signatures are written by hand, so this test checks that each one matches the parameters that
/// its method accepts.
TEST_F(DiscoverTest, methods_accept_the_parameters_in_their_signatures) {
    const auto document = jsonrpc::parse(call("rpc.discover"));
    ASSERT_TRUE(document);
    const auto methods = *document->root().find("methods");
    for (const auto method : methods) {
        const std::string name(method.find("name")->text());
        const auto params = *method.find("params");
        const bool wants_one =
            params.size() != 0 && (*params.begin()).find("required")->text() == "true";
        const std::string answer = call(name);
        if (answer.starts_with("error -32004 ") ||
            answer == "error -32601 notifications not supported") {
            continue;  // These methods fail regardless of their parameters.
        }
        EXPECT_EQ(answer == "error -32602 missing value for required argument 0", wants_one)
            << name << ": " << answer;
        std::string many = "[null";
        for (size_t i = 0; i < params.size(); ++i) {
            many += ",null";
        }
        EXPECT_EQ(call(name, many + "]"),
                  "error -32602 too many arguments, want at most " + std::to_string(params.size()))
            << name;
    }
}

}  // namespace
}  // namespace otento::rpc
