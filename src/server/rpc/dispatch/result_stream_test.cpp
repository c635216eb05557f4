// Tests large results: their chunks, the limits on them, and the memory that they may hold.
#include <common/base/hex.hpp>
#include <server/rpc/dispatch/result_stream.hpp>
#include <server/rpc/events/log_filter.hpp>
#include <server/rpc/testing/fixture.hpp>

#include <gtest/gtest.h>

namespace otento::rpc {
namespace {

using namespace literals;
using testing::member;

class ResultStreamTest : public testing::RpcTest {
  protected:
    /// Emits logs with 4 KiB of data, which are about 8.5 kB of JSON, while it has gas.
    const Address EMITTER = "0x00000000000000000000000000000000000000e1"_address;
    const std::string ALL_LOGS = R"("eth_getLogs","params":[{"fromBlock":"0x0"}])";

    /// Block 1 has more than 4 MiB of logs, block 2 none, and blocks 3 to 6 about 500 kB each.
    ResultStreamTest() {
        types::Genesis genesis = testing::test_genesis();
        genesis.alloc[EMITTER].code = "0x5b6110006000a05a61ffff10600057"_hex;
        backend.chain = std::make_shared<testing::FakeChain>(genesis);
        chain().mine({testing::transfer(0, EMITTER, {}, 10'000'000),
                      testing::transfer(1, EMITTER, {}, 10'000'000)});
        chain().mine({});
        for (uint64_t nonce = 2; nonce < 6; ++nonce) {
            chain().mine({testing::transfer(nonce, EMITTER, {}, 2'000'000)});
        }
    }

    static std::string body_of(const std::string& call) {
        return R"({"jsonrpc":"2.0","id":1,"method":)" + call + "}";
    }
    net::MessageResponse begin(const std::string& body) {
        net::MessageResponse out;
        dispatcher->handle(
            body, net::MessageRespond([&](net::MessageResponse given) { out = std::move(given); }));
        return out;
    }
    static net::Chunk next_chunk(const net::MessageResponse& response) {
        net::Chunk out;
        response.rest->next([&](net::Chunk given) { out = std::move(given); });
        return out;
    }
    /// Returns the complete text of a response, or "failed".
    static std::string read_all(const net::MessageResponse& response) {
        std::string text = response.text;
        EXPECT_LT(text.size(), size_t{5} << 20);
        for (bool more = response.rest != nullptr; more;) {
            const net::Chunk chunk = next_chunk(response);
            if (chunk.status == net::Chunk::Status::failed) {
                return "failed";
            }
            EXPECT_LT(chunk.text.size(), size_t{5} << 20);
            text += chunk.text;
            more = chunk.status == net::Chunk::Status::more;
        }
        return text;
    }
    /// Returns the logs of blocks `from` to `to` as a JSON array, taken from their receipts.
    std::string logs_of_receipts(uint64_t from, uint64_t to) {
        std::string out;
        for (uint64_t number = from; number <= to; ++number) {
            const auto receipts = jsonrpc::parse(
                call("eth_getBlockReceipts", "[\"0x" + std::to_string(number) + "\"]"));
            const jsonrpc::Value root = receipts->root();
            for (const jsonrpc::Value receipt : root) {
                const std::string logs = testing::compact(*receipt.find("logs"));
                out += (out.empty() ? "" : ",") + logs.substr(1, logs.size() - 2);
            }
        }
        return "[" + out + "]";
    }
    static std::string code_of(const net::MessageResponse& response) {
        EXPECT_EQ(response.rest, nullptr);
        return member(member(member(response.text, "error"), "data"), "code");
    }
};

TEST_F(ResultStreamTest, chunks_join_to_every_log_once) {
    const auto response = begin(body_of(ALL_LOGS));
    ASSERT_NE(response.rest, nullptr);
    chain().mine({testing::transfer(6, EMITTER)});  // This block is newer than the request.
    EXPECT_TRUE(member(read_all(response), "result") == logs_of_receipts(1, 6));
}

TEST_F(ResultStreamTest, the_logs_of_a_filter_are_streamed) {
    const std::string id = call("eth_newFilter", R"([{"fromBlock":"0x0"}])");
    const auto response = begin(body_of(R"("eth_getFilterLogs","params":[)" + id + "]"));
    ASSERT_NE(response.rest, nullptr);
    EXPECT_TRUE(member(read_all(response), "result") == logs_of_receipts(1, 6));
}

TEST_F(ResultStreamTest, a_result_below_one_mebibyte_is_sent_complete) {
    const auto response = begin(body_of(R"("eth_getLogs","params":[{"fromBlock":"0x5"}])"));
    EXPECT_EQ(response.rest, nullptr);
    EXPECT_TRUE(member(response.text, "result") == logs_of_receipts(5, 6));
}

TEST_F(ResultStreamTest, each_chunk_is_a_task_with_its_own_deadline) {
    std::vector<std::function<void()>> tasks;
    bool hold = false;
    restart({.executor = [&](std::function<void()> task) {
        hold ? tasks.push_back(std::move(task)) : task();
    }});
    const auto response = begin(body_of(ALL_LOGS));
    hold = true;
    clock.now_ns += 3'600'000'000'000;
    net::Chunk chunk;
    response.rest->next([&](net::Chunk given) { chunk = std::move(given); });
    ASSERT_EQ(tasks.size(), 1U);
    tasks[0]();
    EXPECT_EQ(chunk.status, net::Chunk::Status::more);
    EXPECT_NE(chunk.text, "");
    EXPECT_EQ(tasks.size(), 1U) << "nothing is produced before the server asks for it";
}

TEST_F(ResultStreamTest, the_limit_on_results_fails_before_the_first_chunk) {
    const auto count = static_cast<uint64_t>(std::ranges::count(logs_of_receipts(1, 6), '{'));
    restart({.log_results_max = count - 1});
    EXPECT_EQ(code_of(begin(body_of(ALL_LOGS))), "\"TOO_MANY_LOGS\"");
    restart({.log_results_max = count});
    EXPECT_TRUE(member(read_all(begin(body_of(ALL_LOGS))), "result") == logs_of_receipts(1, 6));
}

TEST_F(ResultStreamTest, an_error_after_the_first_chunk_fails_the_stream) {
    const auto response = begin(body_of(ALL_LOGS));
    chain().break_disk();
    EXPECT_EQ(read_all(response), "failed");
}

TEST_F(ResultStreamTest, a_batch_is_cut_off_within_a_result) {
    restart({.batch_bytes_max = 2'000'000});
    const std::string chain_id = body_of(R"("eth_chainId")");
    const std::string too_large =
        R"({"jsonrpc":"2.0","id":1,"error":{"code":-32003,"message":"response too large"}})";
    const auto response = begin("[" + chain_id + "," + body_of(ALL_LOGS) + "," + chain_id + "]");
    EXPECT_EQ(response.rest, nullptr);
    EXPECT_EQ(response.text,
              R"([{"jsonrpc":"2.0","id":1,"result":"0x7"},)" + too_large + "," + too_large + "]");
    restart({.batch_bytes_max = 0});
    EXPECT_TRUE(begin("[" + body_of(ALL_LOGS) + "]").text.contains(logs_of_receipts(1, 6)));
}

TEST_F(ResultStreamTest, unread_responses_count_against_one_budget) {
    interests.response_budget = net::MemoryBudget(size_t{6} << 20);
    const std::string receipts = body_of(R"("eth_getBlockReceipts","params":["0x1"])");
    auto streamed = begin(body_of(ALL_LOGS));
    auto complete = begin(receipts);
    EXPECT_NE(member(complete.text, "result"), "absent");
    EXPECT_EQ(code_of(begin(body_of(ALL_LOGS))), "\"RESPONSE_MEMORY_FULL\"");
    EXPECT_EQ(code_of(begin(receipts)), "\"RESPONSE_MEMORY_FULL\"");
    EXPECT_EQ(call("eth_chainId"), "\"0x7\"");
    EXPECT_LT(next_chunk(streamed).text.size(), size_t{200} << 10) << "a running stream continues";
    streamed = {};
    complete = {};
    EXPECT_EQ(interests.response_budget.used(), 0U);
    EXPECT_NE(begin(body_of(ALL_LOGS)).rest, nullptr);
}

TEST_F(ResultStreamTest, a_poll_loses_nothing_while_memory_is_short) {
    interests.response_budget = net::MemoryBudget(1);
    const std::string id = "[" + call("eth_newFilter", "[{}]") + "]";
    chain().mine({testing::transfer(6, EMITTER, {}, 2'000'000)});
    {
        const net::Reservation unread(interests.response_budget, 1);
        EXPECT_TRUE(call("eth_getFilterChanges", id).starts_with("error -32005 "));
    }
    EXPECT_TRUE(call("eth_getFilterChanges", id) == logs_of_receipts(7, 7));
}

TEST_F(ResultStreamTest, a_result_in_memory_is_cut_off_at_its_limit) {
    const auto endless = [](Context&, const Params&, Writer& out) -> Result<void, Error> {
        const std::string item = '"' + std::string(size_t{1} << 20, 'x') + '"';
        out.begin_array();
        for (size_t size = 0; size < RESULT_BYTES_MAX + 4 * item.size(); size += item.size()) {
            out.raw(item);
        }
        EXPECT_LT(out.size(), RESULT_BYTES_MAX);
        out.end_array();
        return {};
    };
    restart({.modules = {"test"}},
            {{.name = "test_endless", .reads = Reads::nothing, .sync = endless}});
    EXPECT_TRUE(call("test_endless").starts_with("error -32005 "));
    EXPECT_EQ(last_error_code, "RESULT_TOO_LARGE");
}

TEST_F(ResultStreamTest, a_page_of_logs_ends_with_a_complete_block) {
    const auto page = [](Context& context, const Params& params,
                         Writer& out) -> Result<void, Error> {
        TRY(const uint64_t from, params.required(0, jsonrpc::decode_height));
        TRY(const uint64_t bytes, params.required(1, jsonrpc::decode_height));
        out.begin_object().key("logs");
        TRY(const uint64_t next, write_logs_page(context, {}, {.from = from, .to = 6}, bytes, out));
        out.key("next").number(next).end_object();
        return {};
    };
    auto methods = all_methods();
    methods.push_back({.name = "eth_page",
                       .reads = Reads::chain,
                       .signature = "from, bytes -> page",
                       .sync = page});
    restart({.log_blocks_max = 1, .log_results_max = 1}, methods);
    const auto expect_page = [&](const std::string& params, uint64_t from, uint64_t next) {
        const std::string result = call("eth_page", params);
        EXPECT_EQ(member(result, "next"), std::to_string(next));
        EXPECT_TRUE(member(result, "logs") == logs_of_receipts(from, next - 1)) << params;
    };
    expect_page("[1,1000]", 1, 2);
    expect_page("[2,700000]", 2, 5);
    expect_page("[5,700000]", 5, 7);
    expect_page("[7,700000]", 7, 7);
}

TEST_F(ResultStreamTest, the_content_of_the_pool_is_streamed) {
    restart({.modules = {"txpool"}});
    backend.nonce = 10;
    for (const Address& sender : {testing::RICH, EMITTER}) {
        for (uint64_t nonce = 0; nonce < 20; ++nonce) {
            backend.add_to_pool(testing::transfer(nonce, sender, Bytes(50'000, 1)), sender);
        }
    }
    const std::string complete = call("txpool_content");
    const auto response = begin(body_of(R"("txpool_content")"));
    ASSERT_NE(response.rest, nullptr);
    backend.pool.clear();
    EXPECT_TRUE(member(read_all(response), "result") == complete);
    EXPECT_GT(complete.size(), 4'000'000U);
}

}  // namespace
}  // namespace otento::rpc
