#include <wallet/coin/node_client.hpp>

#include <common/jsonrpc/response.hpp>
#include <common/net/http.hpp>

#include <fmt/format.h>
#include <gtest/gtest.h>

#include <atomic>

namespace otento::coin {
namespace {

TEST(NodeClient, splits_large_transactions_into_requests_that_a_node_accepts) {
    std::atomic<size_t> calls = 0;
    const auto accept_all = [&](const net::HttpRequest& request, const net::HttpRespond& respond) {
        const auto document = jsonrpc::parse(request.body);
        std::vector<std::string> results;
        for (const jsonrpc::Value call : document->root()) {
            results.push_back(fmt::format(R"({{"jsonrpc":"2.0","id":{},"result":"0x"}})",
                                          jsonrpc::number_of<uint64_t>(call, "id")));
        }
        calls += results.size();
        respond({.body = fmt::format("[{}]", fmt::join(results, ","))});
    };
    // 5 MiB is the default limit of geth and of Otento.
    const auto node = net::HttpServer::start(
        {.port = 0, .body_bytes_max = size_t{5} << 20, .virtual_hosts = {"*"}}, accept_all);
    ASSERT_TRUE(node);

    // Granting 50,000 allowances takes 200 transactions of 26 KB each.
    const std::vector<std::string> transactions(200, "0x" + std::string(52'000, 'a'));
    NodeClient client({fmt::format("http://127.0.0.1:{}", (*node)->port())}, 120'000);
    const auto errors = client.send(transactions);
    ASSERT_TRUE(errors) << errors.error();
    EXPECT_EQ(*errors, std::vector<std::string>(transactions.size()));
    EXPECT_EQ(calls, transactions.size());
    (*node)->stop(0);
}

}  // namespace
}  // namespace otento::coin
