// Tests the filters that clients poll.
#include <common/base/hex.hpp>
#include <server/rpc/testing/fixture.hpp>

#include <gtest/gtest.h>

namespace otento::rpc {
namespace {

using testing::transfer;

class EthFiltersTest : public testing::RpcTest {
  protected:
    std::string changes(const std::string& id) {
        return call("eth_getFilterChanges", "[" + id + "]");
    }
    std::string hash_at(uint64_t number) { return '"' + to_hex0x(**chain().hash_of(number)) + '"'; }
    void mine_log() { chain().mine({transfer(nonce_++, testing::LOGGER, to_bytes(Hash{}))}); }

    uint64_t nonce_ = 0;
};

TEST_F(EthFiltersTest, a_block_filter_shows_each_block_once) {
    chain().mine({});
    const std::string id = call("eth_newBlockFilter");
    EXPECT_EQ(changes(id), "[]");
    chain().mine({});
    chain().mine({});
    EXPECT_EQ(changes(id), "[" + hash_at(2) + "," + hash_at(3) + "]");
    EXPECT_EQ(changes(id), "[]");
}

TEST_F(EthFiltersTest, a_log_filter_shows_later_logs_and_all_on_request) {
    mine_log();
    const std::string id = call("eth_newFilter", R"([{"fromBlock":"earliest"}])");
    EXPECT_EQ(changes(id), "[]");
    mine_log();
    const std::string found = changes(id);
    EXPECT_NE(found.find(R"("blockNumber":"0x2")"), std::string::npos) << found;
    EXPECT_EQ(found.find(R"("blockNumber":"0x1")"), std::string::npos) << found;
    EXPECT_EQ(changes(id), "[]");
    const std::string all = call("eth_getFilterLogs", "[" + id + "]");
    EXPECT_NE(all.find(R"("blockNumber":"0x1")"), std::string::npos) << all;
    EXPECT_NE(all.find(R"("blockNumber":"0x2")"), std::string::npos) << all;
}

TEST_F(EthFiltersTest, a_log_filter_keeps_to_its_block_range) {
    const std::string closed = call("eth_newFilter", R"([{"fromBlock":"0x2","toBlock":"0x3"}])");
    const std::string open = call("eth_newFilter", R"([{"fromBlock":"0x4"}])");
    const auto blocks_in = [this](const std::string& id) {
        const std::string logs = changes(id);
        std::string out;
        for (const char digit : std::string("12345")) {
            if (logs.find(std::string(R"("blockNumber":"0x)") + digit) != std::string::npos) {
                out += digit;
            }
        }
        return out;
    };
    mine_log();
    EXPECT_EQ(changes(closed), "[]");
    for (int i = 0; i < 4; ++i) {
        mine_log();
    }
    EXPECT_EQ(blocks_in(closed), "23");
    EXPECT_EQ(changes(closed), "[]");
    EXPECT_EQ(blocks_in(open), "45");
    EXPECT_EQ(call("eth_newFilter", R"([{"fromBlock":"0x3","toBlock":"0x2"}])"),
              "error -32602 invalid block range params");
}

TEST_F(EthFiltersTest, a_backlog_beyond_the_block_limit_takes_several_polls) {
    restart({.log_blocks_max = 2});
    const std::string id = call("eth_newFilter", "[{}]");
    for (int i = 0; i < 3; ++i) {
        mine_log();
    }
    EXPECT_NE(changes(id).find(R"("blockNumber":"0x2")"), std::string::npos);
    EXPECT_NE(changes(id).find(R"("blockNumber":"0x3")"), std::string::npos);
    EXPECT_EQ(changes(id), "[]");
}

TEST_F(EthFiltersTest, an_id_has_no_leading_zero) {
    for (int i = 0; i < 200; ++i) {
        const std::string id = call("eth_newBlockFilter");
        ASSERT_EQ(id.size(), Filters::ID_LENGTH + 2);
        ASSERT_NE(id[3], '0') << id;
    }
}

TEST_F(EthFiltersTest, what_could_not_be_read_is_shown_later) {
    const std::string id = call("eth_newBlockFilter");
    chain().mine({});
    chain().mine({});
    chain().lack_blocks_below(3);
    EXPECT_TRUE(changes(id).starts_with("error 4444")) << changes(id);
    chain().lack_blocks_below(0);
    EXPECT_EQ(changes(id), "[" + hash_at(1) + "," + hash_at(2) + "]");
}

TEST_F(EthFiltersTest, pending_transactions_come_as_hashes_or_objects) {
    backend.arrivals = {Hash{1}};
    const std::string brief = call("eth_newPendingTransactionFilter");
    const std::string full = call("eth_newPendingTransactionFilter", "[true]");
    const auto sent = transfer(0, testing::READER);
    const Hash hash = types::transaction_hash(sent);
    chain().mine({sent});
    backend.arrivals.push_back(hash);
    EXPECT_EQ(changes(brief), "[\"" + to_hex0x(hash) + "\"]");
    EXPECT_EQ(changes(brief), "[]");
    const std::string objects = changes(full);
    EXPECT_NE(objects.find(R"("nonce":"0x0")"), std::string::npos) << objects;
    EXPECT_NE(objects.find(to_hex0x(testing::READER)), std::string::npos) << objects;
}

TEST_F(EthFiltersTest, filters_end_on_request_or_when_idle) {
    const std::string kept = call("eth_newBlockFilter");
    const std::string idle = call("eth_newBlockFilter");
    clock.now_ns += Filters::IDLE_NS;
    EXPECT_EQ(changes(kept), "[]");
    clock.now_ns += 1;
    EXPECT_EQ(changes(idle), "error -32000 filter not found");
    EXPECT_EQ(changes(kept), "[]");
    EXPECT_EQ(call("eth_uninstallFilter", "[" + kept + "]"), "true");
    EXPECT_EQ(call("eth_uninstallFilter", "[" + kept + "]"), "false");
    EXPECT_EQ(changes(kept), "error -32000 filter not found");
    EXPECT_EQ(call("eth_getFilterLogs", "[" + call("eth_newBlockFilter") + "]"),
              "error -32000 filter not found");
}

TEST_F(EthFiltersTest, too_many_filters_are_rejected_until_some_expire) {
    for (size_t i = 0; i < Filters::COUNT_MAX; ++i) {
        interests.filters.add({}, [](const auto& id) { ASSERT_TRUE(id); });
    }
    EXPECT_TRUE(call("eth_newBlockFilter").starts_with("error -32005"))
        << call("eth_newBlockFilter");
    EXPECT_EQ(last_error_code, "TOO_MANY_FILTERS");
    clock.now_ns += Filters::IDLE_NS + 1;
    EXPECT_TRUE(call("eth_newBlockFilter").starts_with("\"0x"));
}

}  // namespace
}  // namespace otento::rpc
