// Tests that eth_subscribe returns the ID first and then sends every event once and in order.
#include <common/base/hex.hpp>
#include <server/rpc/testing/fixture.hpp>

#include <gtest/gtest.h>

namespace otento::rpc {
namespace {

using testing::member;
using testing::transfer;

/// A fake connection that records the messages sent to it.
class RecordingPeer final : public net::MessagePeer {
  public:
    bool push(std::shared_ptr<const std::string> message) override {
        sent.push_back(*message);
        return true;
    }
    [[nodiscard]] bool gone() const noexcept override { return false; }
    std::vector<std::string> sent;
};

class SubscriptionsTest : public testing::RpcTest {
  protected:
    /// Calls `method` on the connection and returns its `result`. Later notifications go to `peer`.
    std::string request(std::string_view method, std::string_view params) {
        std::string answer;
        dispatcher->handle(
            R"({"jsonrpc":"2.0","id":1,"method":")" + std::string(method) + R"(","params":)" +
                std::string(params) + "}",
            [&](std::string text) {
                interests.subscriptions.announce();
                EXPECT_EQ(peer->sent.size(), told_) << "an event before its id";
                answer = std::move(text);
            },
            std::shared_ptr<net::MessagePeer>(peer));
        const std::string result = member(answer, "result");
        return result == "absent" ? member(answer, "error") : result;
    }
    std::string subscribe(std::string_view params) { return request("eth_subscribe", params); }
    /// Returns the notifications sent since the last call: the member `key` of each result, or the
    /// entire result if `key` is empty.
    std::vector<std::string> notifications(std::string_view key = {}) {
        interests.subscriptions.announce();
        std::vector<std::string> out;
        for (; told_ < peer->sent.size(); ++told_) {
            const std::string& message = peer->sent[told_];
            EXPECT_EQ(member(message, "method"), "\"eth_subscription\"");
            const std::string result = member(member(message, "params"), "result");
            out.push_back(key.empty() ? result : member(result, key));
        }
        return out;
    }

    using Texts = std::vector<std::string>;
    std::shared_ptr<RecordingPeer> peer = std::make_shared<RecordingPeer>();
    size_t told_ = 0;
};

TEST_F(SubscriptionsTest, every_head_comes_once_and_in_order) {
    chain().mine({});
    const std::string id = subscribe(R"(["newHeads"])");
    EXPECT_EQ(wakes, 1U);
    EXPECT_EQ(notifications(), Texts{});
    chain().mine({});
    chain().mine({});
    EXPECT_EQ(notifications("number"), (Texts{"\"0x2\"", "\"0x3\""}));
    EXPECT_EQ(member(member(peer->sent.front(), "params"), "subscription"), id);
    EXPECT_EQ(notifications(), Texts{});
}

TEST_F(SubscriptionsTest, each_subscriber_has_its_own_position) {
    static_cast<void>(subscribe(R"(["newHeads"])"));
    chain().mine({});
    EXPECT_EQ(notifications("number"), Texts{"\"0x1\""});
    static_cast<void>(subscribe(R"(["newHeads"])"));
    chain().mine({});
    EXPECT_EQ(notifications("number"), (Texts{"\"0x2\"", "\"0x2\""}));
}

TEST_F(SubscriptionsTest, blocks_that_cannot_be_read_are_announced_later) {
    static_cast<void>(subscribe(R"(["newHeads"])"));
    chain().mine({});
    chain().mine({});
    chain().lack_blocks_below(2);
    EXPECT_EQ(notifications(), Texts{});
    chain().lack_blocks_below(0);
    EXPECT_EQ(notifications("number"), (Texts{"\"0x1\"", "\"0x2\""}));
}

TEST_F(SubscriptionsTest, logs_are_filtered) {
    const std::string one = "0x" + std::string(63, '0') + "1";
    static_cast<void>(subscribe(R"(["logs",{"topics":[")" + one + R"("]}])"));
    static_cast<void>(subscribe(R"(["logs",{"address":")" + to_hex0x(testing::READER) + R"("}])"));
    const auto log = [](uint64_t nonce, uint8_t topic) {
        Hash word;
        word[31] = topic;
        return transfer(nonce, testing::LOGGER, to_bytes(word));
    };
    chain().mine({log(0, 2), log(1, 1)});
    chain().mine({log(2, 2)});
    chain().mine({log(3, 1)});
    EXPECT_EQ(notifications("blockNumber"), (Texts{"\"0x1\"", "\"0x3\""}));
}

TEST_F(SubscriptionsTest, pending_transactions_are_those_that_came_later) {
    backend.arrivals = {Hash{1}};
    static_cast<void>(subscribe(R"(["newPendingTransactions"])"));
    EXPECT_EQ(notifications(), Texts{});
    backend.arrivals.push_back(Hash{2});
    EXPECT_EQ(notifications(), Texts{'"' + to_hex0x(Hash{2}) + '"'});
    const auto sent = transfer(0, testing::READER);
    chain().mine({sent});
    static_cast<void>(subscribe(R"(["newPendingTransactions",true])"));
    backend.arrivals.push_back(types::transaction_hash(sent));
    const auto received = notifications();
    ASSERT_EQ(received.size(), 2U);
    EXPECT_EQ(
        std::ranges::count_if(received, [](const auto& text) { return text.starts_with('{'); }), 1);
}

TEST_F(SubscriptionsTest, changes_of_members_and_of_being_in_sync) {
    static_cast<void>(subscribe(R"(["otento_members"])"));
    static_cast<void>(subscribe(R"(["syncing"])"));
    EXPECT_EQ(notifications(), Texts{});
    backend.cluster.emplace_back().raft_id = 7;
    const auto members = notifications();
    ASSERT_EQ(members.size(), 1U);
    EXPECT_NE(members.front().find(R"("raftId":7)"), std::string::npos);
    backend.ready = {.ready = false, .reason = "behind"};
    backend.highest = 9;
    EXPECT_EQ(notifications("syncing"), Texts{"true"});
    backend.ready.ready = true;
    EXPECT_EQ(notifications(), Texts{"false"});
    EXPECT_EQ(notifications(), Texts{});
}

TEST_F(SubscriptionsTest, an_ended_subscription_is_silent) {
    const std::string id = subscribe(R"(["newHeads"])");
    EXPECT_EQ(request("eth_unsubscribe", "[" + id + "]"), "true");
    chain().mine({});
    EXPECT_EQ(notifications(), Texts{});
    EXPECT_EQ(request("eth_unsubscribe", "[" + id + "]"),
              R"({"code":-32000,"message":"subscription not found"})");
}

TEST_F(SubscriptionsTest, connections_do_not_reach_into_each_other) {
    const std::string id = subscribe(R"(["newHeads"])");
    peer = std::make_shared<RecordingPeer>();
    EXPECT_EQ(request("eth_unsubscribe", "[" + id + "]"),
              R"({"code":-32000,"message":"subscription not found"})");
}

TEST_F(SubscriptionsTest, errors_name_the_cause) {
    EXPECT_EQ(call("eth_subscribe", R"(["newHeads"])"), "error -32601 notifications not supported");
    EXPECT_EQ(subscribe(R"(["newUncles"])"),
              R"({"code":-32601,"message":"no \"newUncles\" subscription in eth namespace"})");
    for (size_t i = 0; i < Subscriptions::PER_CONNECTION_MAX; ++i) {
        ASSERT_TRUE(interests.subscriptions.add(peer, {}, 0));
    }
    EXPECT_NE(subscribe(R"(["newHeads"])").find("-32005"), std::string::npos);
}

TEST_F(SubscriptionsTest, the_filters_of_all_subscriptions_share_a_limit) {
    Interest large{.topic = Topic::logs};
    large.filter.addresses.resize(1000);
    large.filter.topics.assign(4, std::vector<Hash>(1000));
    auto other = std::make_shared<RecordingPeer>();
    size_t accepted = 0;
    while (interests.subscriptions.add(other, large, 0)) {
        ++accepted;
    }
    EXPECT_LT(accepted, Subscriptions::PER_CONNECTION_MAX);
    EXPECT_FALSE(interests.subscriptions.add(peer, large, 0));
    EXPECT_TRUE(subscribe(R"(["newHeads"])").starts_with("\"0x"));
    other.reset();
    EXPECT_TRUE(interests.subscriptions.add(peer, large, 0));
}

}  // namespace
}  // namespace otento::rpc
