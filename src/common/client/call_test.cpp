#include <common/client/call.hpp>

#include <gtest/gtest.h>

namespace otento::client {
namespace {

/// Records the last request and returns `response`.
struct CannedTransport final : Transport {
    Result<std::string, TransportFailure> exchange(std::string_view text) override {
        request = text;
        return response;
    }
    const std::string& endpoint() const noexcept override { return name; }

    std::string name = "node";
    std::string request;
    Result<std::string, TransportFailure> response = std::string();
};

TEST(ClientCall, returns_the_result_or_says_why_there_is_none) {
    CannedTransport node;
    const auto respond = [&node](std::string text) {
        node.response = std::move(text);
        return call(node, "m", R"(1,"a")", {.depth_max = 4});
    };
    EXPECT_TRUE(respond(R"({"id":1,"result":null,"error":null})")->result().is_null());
    EXPECT_EQ(node.request, R"({"jsonrpc":"2.0","id":1,"method":"m","params":[1,"a"]})");
    const CallError rejection =
        respond(R"({"error":{"code":-32000,"message":"no","data":{"code":"HALTED"}}})").error();
    EXPECT_EQ(rejection.code, jsonrpc::SERVER_ERROR);
    EXPECT_EQ(rejection.message, "no");
    EXPECT_EQ(rejection.stable_code, "HALTED");
    EXPECT_EQ(respond("{}").error().kind, CallError::Kind::no_result);
    EXPECT_EQ(respond("<html>").error().kind, CallError::Kind::malformed);
    EXPECT_EQ(respond("[[[[[[]]]]]]").error().kind, CallError::Kind::too_large);
    node.response = Err(TransportFailure{TransportError::timed_out, "late"});
    EXPECT_EQ(call(node, "m").error().transport, TransportError::timed_out);
}

TEST(ClientCall, matches_the_responses_of_a_batch_by_id) {
    CannedTransport node;
    node.response = std::string(R"([{"id":3,"result":"c"},{"id":1,"error":{"code":-32601}},)"
                                R"({"id":4,"result":"x"},{"id":null,"result":"x"}])");
    const auto responses = batch(node, Batch().add("a").add("b", "1").add("c"));
    EXPECT_EQ(node.request, R"([{"jsonrpc":"2.0","id":1,"method":"a","params":[]},)"
                            R"({"jsonrpc":"2.0","id":2,"method":"b","params":[1]},)"
                            R"({"jsonrpc":"2.0","id":3,"method":"c","params":[]}])");
    EXPECT_EQ(responses->result(0).error().code, jsonrpc::METHOD_NOT_FOUND);
    EXPECT_EQ(responses->result(1).error().kind, CallError::Kind::no_result);
    EXPECT_EQ(responses->result(2)->text(), "c");
    node.response = std::string(R"({"error":{"code":-32600,"message":"batch too large"}})");
    EXPECT_EQ(batch(node, Batch().add("a")).error().message, "batch too large");
}

}  // namespace
}  // namespace otento::client
