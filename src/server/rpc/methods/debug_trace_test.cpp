// Tests the parameters, limits and errors of debug_trace* on an Otento chain.
// tracer_vectors_test.cpp compares the tracers' output with geth's.
#include <server/rpc/testing/fixture.hpp>

#include <gtest/gtest.h>

namespace otento::rpc {
namespace {

using testing::member;
using testing::quoted;

/// Returns the string member `key` of `json`, without quotes.
std::string text_member(const std::string& json, std::string_view key) {
    std::string out = member(json, key);
    std::erase(out, '"');
    return out;
}

class DebugTraceTest : public testing::RpcTest {
  protected:
    DebugTraceTest() {
        serve({});
        chain().mine({testing::transfer(0, testing::READER),
                      testing::transfer(1, testing::REVERTER, {1, 2, 3})});
    }
    void serve(Options options) {
        options.modules = {"debug", "eth"};
        restart(std::move(options));
    }
    [[nodiscard]] std::string hash(size_t index) {
        return quoted(chain().head()->tx_hashes[index]);
    }
};

TEST_F(DebugTraceTest, a_transaction_shows_its_opcodes) {
    const std::string trace = call("debug_traceTransaction", "[" + hash(0) + "]");
    EXPECT_EQ(member(trace, "failed"), "false");
    EXPECT_EQ(text_member(trace, "returnValue"), "0x" + std::string(62, '0') + "2a");
    const std::string steps = member(trace, "structLogs");
    EXPECT_TRUE(steps.starts_with(R"([{"pc":0,"op":"PUSH1","gas":)")) << steps;
    EXPECT_NE(steps.find(R"("op":"SLOAD")"), std::string::npos);
    EXPECT_EQ(member(call("debug_traceTransaction", "[" + hash(1) + "]"), "failed"), "true");
}

TEST_F(DebugTraceTest, a_block_shows_each_transaction_however_it_is_named) {
    const std::string config = R"({"tracer":"callTracer"})";
    const std::string by_number = call("debug_traceBlockByNumber", "[\"0x1\"," + config + "]");
    EXPECT_NE(by_number.find("\"txHash\":" + hash(1)), std::string::npos) << by_number;
    EXPECT_NE(by_number.find("execution reverted"), std::string::npos);
    EXPECT_EQ(
        call("debug_traceBlockByHash", "[" + quoted(chain().head()->hash) + "," + config + "]"),
        by_number);
    const std::string encoded = call("debug_getRawBlock", "[\"0x1\"]");
    EXPECT_EQ(call("debug_traceBlock", "[" + encoded + "," + config + "]"), by_number);
}

TEST_F(DebugTraceTest, a_call_is_traced_on_the_state_that_is_asked_for) {
    const std::string to_reader = "{\"to\":" + quoted(testing::READER) + "}";
    const auto traced = [&](const std::string& block, const std::string& more) {
        return call("debug_traceCall",
                    "[" + to_reader + "," + block + R"(,{"tracer":"callTracer")" + more + "}]");
    };
    const auto word = [](char last) { return "0x" + std::string(63, '0') + last; };
    EXPECT_TRUE(text_member(traced("\"latest\"", ""), "output").ends_with("2a"));
    const std::string nine = ",\"stateOverrides\":{" + quoted(testing::READER) +
                             ":{\"stateDiff\":{\"" + word('0') + "\":\"" + word('9') + "\"}}}";
    EXPECT_EQ(text_member(traced("\"latest\"", nine), "output"), word('9'));
    EXPECT_EQ(text_member(traced("\"0x1\"", nine + ",\"txIndex\":\"0x1\""), "output"), word('9'));
    EXPECT_TRUE(traced("\"0x1\"", ",\"txIndex\":\"0x2\"").starts_with("error -32000 transaction"));
    // NUMBER PUSH0 MSTORE PUSH1 32 PUSH0 RETURN
    const std::string number = ",\"blockOverrides\":{\"number\":\"0x8\"},\"stateOverrides\":{" +
                               quoted(testing::READER) + R"(:{"code":"0x435f5260205ff3"}})";
    EXPECT_EQ(text_member(traced("\"latest\"", number), "output"), word('8'));
    EXPECT_EQ(traced("\"pending\"", ""), "error -32000 tracing on top of pending is not supported");
}

TEST_F(DebugTraceTest, untraceable_requests_are_rejected_with_the_cause) {
    const std::string unknown = quoted(Hash{{1}});
    EXPECT_EQ(call("debug_traceTransaction", "[" + unknown + "]"),
              "error -32000 transaction not found");
    EXPECT_EQ(call("debug_traceBlockByNumber", R"(["0x9"])"), "error -32000 block #9 not found");
    EXPECT_EQ(call("debug_traceBlockByNumber", R"(["0x0"])"),
              "error -32000 genesis is not traceable");
    const std::string script =
        call("debug_traceTransaction", "[" + hash(0) + R"(,{"tracer":"{data: [], fault: ..."}])");
    EXPECT_NE(script.find("JavaScript tracers are not supported"), std::string::npos) << script;
    EXPECT_NE(script.find("callTracer"), std::string::npos) << "what there is instead";
}

TEST_F(DebugTraceTest, the_size_of_a_response_is_limited) {
    serve({.trace_bytes_max = 300});
    const std::string answer = call("debug_traceTransaction", "[" + hash(0) + "]");
    EXPECT_TRUE(answer.starts_with("error -32005 the trace is larger than the limit of 300 bytes"))
        << answer;
    EXPECT_EQ(last_error_code, "TRACE_TOO_LARGE");
    EXPECT_EQ(member(call("debug_traceTransaction", "[" + hash(0) + R"(,{"limit":1}])"), "failed"),
              "false");
}

}  // namespace
}  // namespace otento::rpc
