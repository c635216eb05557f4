// Tests how requests use the session guarantees: what they wait for, and how they read other
// members' pools.
#include <common/base/hex.hpp>
#include <server/rpc/dispatch/http_gateway.hpp>
#include <server/rpc/testing/fixture.hpp>

#include <gtest/gtest.h>

namespace otento::rpc {
namespace {

/// A service whose other members have `pending` in their pools. It responds at once.
class FakeSessions final : public consistency::Service {
  public:
    FakeSessions(const Backend& backend, const Clock& clock) : backend_(backend), table_(clock) {}

    std::shared_ptr<const chain::ChainView> current_view() override { return nullptr; }
    void expect_read() override {}
    void prepare(consistency::Query query, consistency::SnapshotDone done) override {
        queries.push_back(std::move(query));
        const auto view = backend_.view();
        done(available ? std::optional(consistency::Snapshot{{view->head_number(), view}, pending})
                       : std::nullopt);
    }
    uint64_t announced_head() const override { return 0; }
    void announce(uint64_t, std::function<void()> done) override {
        announcements.push_back(std::move(done));
    }
    consistency::FilterTable& filters() override { return table_; }
    void replicate(consistency::FilterRecord, std::function<void()> done) override { done(); }
    void advance(consistency::FilterRecord, uint64_t, std::function<void(bool)> done) override {
        done(true);
    }

    bool available = true;
    consistency::Pending pending;
    std::vector<consistency::Query> queries;
    std::vector<std::function<void()>> announcements;

  private:
    const Backend& backend_;
    consistency::FilterTable table_;
};

class SessionTest : public testing::RpcTest {
  protected:
    SessionTest() {
        backend.session_service = &sessions;
        restart({.modules = all_modules()});
    }

    /// Puts a transaction into another member's pool, and returns its hash as JSON.
    std::string add_remote(uint64_t nonce) {
        const auto tx = testing::transfer(nonce, testing::READER);
        const Hash hash = types::transaction_hash(tx);
        sessions.pending.nonces.push_back({.sender = testing::RICH, .nonce = nonce});
        sessions.pending.transactions.push_back(
            {.sender = testing::RICH,
             .hash = hash,
             .encoded = std::make_shared<const Bytes>(types::encode_transaction(tx))});
        return testing::quoted(hash);
    }
    net::HttpResponse post_to(std::string target) {
        net::HttpRequest request;
        request.method = "POST";
        request.target = std::move(target);
        request.content_type = "application/json";
        request.body = R"({"jsonrpc":"2.0","id":7,"method":"eth_blockNumber"})";
        net::HttpResponse out;
        HttpGateway(*dispatcher, backend, false).handle(std::move(request), [&](auto response) {
            out = std::move(response);
        });
        return out;
    }

    FakeSessions sessions{backend, clock};
    const std::string rich = testing::quoted(testing::RICH);
};

TEST_F(SessionTest, the_pending_nonce_counts_all_pools_up_to_the_first_gap) {
    add_remote(0);
    backend.add_to_pool(testing::transfer(1, testing::READER), testing::RICH);
    add_remote(2);
    add_remote(4);
    EXPECT_EQ(call("eth_getTransactionCount", "[" + rich + R"(,"pending"])"), "\"0x3\"");
    EXPECT_EQ(sessions.queries.back().nonces_of, std::vector{testing::RICH});
    EXPECT_EQ(call("eth_getTransactionCount", "[" + rich + R"(,"latest"])"), "\"0x0\"");
    EXPECT_TRUE(sessions.queries.back().empty());
}

TEST_F(SessionTest, lookups_find_another_members_transaction) {
    const std::string hash = add_remote(0);
    EXPECT_EQ(testing::member(call("eth_getTransactionByHash", "[" + hash + "]"), "from"), rich);
    EXPECT_EQ(sessions.queries.back().hashes.size(), 1u);
    EXPECT_GT(call("eth_getRawTransactionByHash", "[" + hash + "]").size(), 100u);
    EXPECT_GT(call("debug_getRawTransaction", "[" + hash + "]").size(), 100u);
    EXPECT_EQ(call("eth_getBlockTransactionCountByNumber", R"(["pending"])"), "\"0x1\"");
    EXPECT_TRUE(sessions.queries.back().whole_pool);

    chain().mine({testing::transfer(0, testing::READER)});
    EXPECT_EQ(testing::member(call("eth_getTransactionByHash", "[" + hash + "]"), "blockNumber"),
              "\"0x1\"");
    EXPECT_TRUE(sessions.queries.back().empty()) << "a mined transaction needs no other member";
}

TEST_F(SessionTest, the_pool_lists_each_uncommitted_transaction_once) {
    chain().mine({testing::transfer(0, testing::READER)});
    for (const uint64_t nonce : {0u, 1u, 1u, 2u, 5u}) {
        add_remote(nonce);
    }
    backend.add_to_pool(testing::transfer(2, testing::READER), testing::RICH);
    EXPECT_EQ(call("txpool_status"), R"({"pending":"0x2","queued":"0x1"})");
}

TEST_F(SessionTest, a_node_that_cannot_catch_up_rejects_reads_but_serves_its_status) {
    sessions.available = false;
    EXPECT_TRUE(call("eth_blockNumber").starts_with("error"));
    EXPECT_EQ(last_error_code, "FRESHNESS_NOT_REACHED");
    for (const char* method : {"eth_chainId", "otento_status", "raft_cluster", "net_version"}) {
        EXPECT_FALSE(call(method).starts_with("error")) << method;
    }
    const net::HttpResponse rejected = post_to("/");
    EXPECT_EQ(rejected.status, 503u);
    EXPECT_EQ(testing::member(rejected.body, "id"), "7");
    EXPECT_EQ(post_to("/?fresh=false").status, 200u);
}

TEST_F(SessionTest, a_long_poll_shows_its_block_only_after_the_announcement) {
    chain().mine({});
    std::string response;
    dispatcher->handle(R"({"jsonrpc":"2.0","id":1,"method":"otento_awaitBlock","params":["0x1"]})",
                       [&](std::string text) { response = std::move(text); });
    EXPECT_EQ(response, "");
    sessions.announcements.at(0)();
    EXPECT_EQ(testing::member(response, "result"), "\"0x1\"");
}

TEST_F(SessionTest, a_pending_transaction_filter_follows_the_blocks) {
    const std::string id = call("eth_newPendingTransactionFilter");
    const auto tx = testing::transfer(0, testing::READER);
    chain().mine({tx});
    EXPECT_EQ(call("eth_getFilterChanges", "[" + id + "]"),
              "[" + testing::quoted(types::transaction_hash(tx)) + "]");
    EXPECT_EQ(call("eth_getFilterChanges", "[" + id + "]"), "[]");
}

}  // namespace
}  // namespace otento::rpc
