#include <wallet/coin/node_client.hpp>

#include <common/jsonrpc/response.hpp>
#include <common/net/http.hpp>

#include <fmt/format.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <atomic>
#include <numeric>

namespace otento::coin {
namespace {

/// Starts a server with geth's limit of 5 MiB for a request. `outcome_of` receives the method of
/// each call, and returns the "result" or "error" member of its response. Like geth, it responds to
/// a batch of more than `calls_max` calls with one error that has the ID of the first call.
std::unique_ptr<net::HttpServer> start_node(std::function<std::string(std::string_view)> outcome_of,
                                            size_t calls_max = 1'000) {
    return *net::HttpServer::start(
        {.port = 0, .body_bytes_max = size_t{5} << 20, .virtual_hosts = {"*"}},
        [outcome = std::move(outcome_of), calls_max](const net::HttpRequest& request,
                                                     const net::HttpRespond& respond) {
            const auto document = jsonrpc::parse(request.body);
            std::vector<std::string> results;
            for (const jsonrpc::Value call : document->root()) {
                results.push_back(fmt::format(R"({{"jsonrpc":"2.0","id":{},{}}})",
                                              jsonrpc::number_of<uint64_t>(call, "id"),
                                              outcome(jsonrpc::text_of(call, "method"))));
            }
            if (results.size() > calls_max) {
                results = {
                    R"({"jsonrpc":"2.0","id":0,"error":{"code":-32600,"message":"batch too large"}})"};
            }
            respond({.body = fmt::format("[{}]", fmt::join(results, ","))});
        });
}

NodeClient client_of(const net::HttpServer& node) {
    return NodeClient({fmt::format("http://127.0.0.1:{}", node.port())}, 120'000);
}

TEST(NodeClient, needs_the_history_only_for_a_transaction_whose_nonce_is_used) {
    const auto node = start_node([](std::string_view method) {
        return method == "eth_getTransactionReceipt"
                   ? R"("error":{"code":4444,"message":"still fetching its history"})"
                   : R"("result":"0x5")";
    });
    NodeClient client = client_of(*node);
    std::vector<SentTransaction> sent{{.nonce = 5}, {.nonce = 6}};
    const auto states = client.transaction_states(sent);
    ASSERT_TRUE(states) << states.error();
    EXPECT_FALSE(states->front().receipt);
    sent.push_back({.nonce = 4});
    EXPECT_EQ(client.transaction_states(sent).error(), "still fetching its history");
    node->stop(0);
}

TEST(NodeClient, splits_large_transactions_into_requests_that_a_node_accepts) {
    std::atomic<size_t> calls = 0;
    const auto node = start_node([&](std::string_view) {
        ++calls;
        return R"("result":"0x")";
    });
    // Granting 50,000 allowances takes 200 transactions of 26 KB each.
    const std::vector<std::string> transactions(200, "0x" + std::string(52'000, 'a'));
    NodeClient client = client_of(*node);
    const auto errors = client.send(transactions);
    ASSERT_TRUE(errors) << errors.error();
    EXPECT_EQ(*errors, std::vector<std::string>(transactions.size()));
    EXPECT_EQ(calls, transactions.size());
    node->stop(0);
}

TEST(NodeClient, reads_more_headers_than_a_node_accepts_in_one_batch) {
    std::vector<uint64_t> blocks(2'500);
    std::iota(blocks.begin(), blocks.end(), uint64_t{1});
    for (const size_t calls_max : {size_t{1'000}, size_t{10}}) {
        const auto node = start_node(
            [](std::string_view) { return R"("result":{"number":"0x1","timestamp":"0x1"})"; },
            calls_max);
        const auto headers = client_of(*node).headers(blocks);
        ASSERT_TRUE(headers) << headers.error();
        EXPECT_EQ(std::ranges::count_if(*headers, [](const auto& one) { return one.has_value(); }),
                  std::ssize(blocks));
        node->stop(0);
    }
}

}  // namespace
}  // namespace otento::coin
