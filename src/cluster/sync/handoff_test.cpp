#include <cluster/sync/handoff.hpp>

#include <gtest/gtest.h>

#include <deque>

namespace otento::sync {
namespace {

types::Transaction transaction(uint64_t nonce, size_t data = 0) {
    types::Transaction tx;
    tx.chain_id = 1337;
    tx.nonce = nonce;
    tx.data = Bytes(data, 1);
    return tx;
}

types::EncodedTransaction pooled(uint64_t nonce, size_t data = 0) {
    const types::Transaction tx = transaction(nonce, data);
    return {.encoded = std::make_shared<const Bytes>(types::encode_transaction(tx)),
            .hash = types::transaction_hash(tx)};
}

/// A fake member that responds to each handoff request with the result of a callback.
class FakeHandoffMember final : public p2p::Conversation {
  public:
    std::function<Result<Bytes, std::string>(const std::vector<Bytes>&)> respond;
    std::vector<size_t> asked;  ///< The number of transactions in each request.

    Result<Bytes, std::string> ask(Bytes request, uint32_t) override {
        EXPECT_LE(request.size(), REQUEST_BYTES_MAX);
        const auto decoded = decode_request(request);
        const auto* given = decoded ? std::get_if<HandoffRequest>(&*decoded) : nullptr;
        if (given == nullptr) {
            ADD_FAILURE() << "not a question to hand on";
            return Err(std::string("?"));
        }
        asked.push_back(given->transactions.size());
        return respond(given->transactions);
    }
    [[nodiscard]] const p2p::NodeKey& peer_key() const noexcept override { return key_; }

  private:
    p2p::NodeKey key_;
};

class HandoffTest : public ::testing::Test {
  protected:
    std::vector<types::EncodedTransaction> waiting;
    std::vector<Hash> settled;
    FakeHandoffMember member;
    Unsettled unsettled{.list = [this] { return waiting; },
                        .settle =
                            [this](std::vector<Hash> hashes) {
                                settled.insert(settled.end(), hashes.begin(), hashes.end());
                            }};

    static Bytes all_taken(size_t count) {
        return encode_handoff_response(std::vector<std::string>(count));
    }
};

TEST_F(HandoffTest, sends_no_request_without_transactions) {
    const auto handed = hand_off(member, unsettled);
    ASSERT_TRUE(handed);
    EXPECT_EQ(handed->settled, 0u);
    EXPECT_TRUE(member.asked.empty());
}

TEST_F(HandoffTest, settles_what_the_member_takes_and_keeps_the_rest) {
    waiting = {pooled(0), pooled(1), pooled(2)};
    member.respond = [](const std::vector<Bytes>& given) {
        EXPECT_EQ(given[1], types::encode_transaction(transaction(1)));
        return encode_handoff_response({"", "txpool is full", ""});
    };
    const auto handed = hand_off(member, unsettled);
    ASSERT_TRUE(handed);
    EXPECT_EQ(handed->settled, 2u);
    EXPECT_EQ(handed->rejected, 1u);
    EXPECT_EQ(handed->first_rejection, "txpool is full");
    EXPECT_EQ(settled, (std::vector<Hash>{waiting[0].hash, waiting[2].hash}));
}

TEST_F(HandoffTest, splits_many_or_large_transactions_into_several_requests) {
    for (uint64_t nonce = 0; nonce < 2 * HANDOFF_COUNT_MAX + 1; ++nonce) {
        waiting.push_back(pooled(nonce));
    }
    for (uint64_t nonce = 0; nonce < 20; ++nonce) {
        waiting.push_back(pooled(nonce, 130'000));
    }
    member.respond = [](const std::vector<Bytes>& given) { return all_taken(given.size()); };
    const auto handed = hand_off(member, unsettled);
    ASSERT_TRUE(handed);
    EXPECT_EQ(handed->settled, waiting.size());
    EXPECT_EQ(member.asked.size(), 5u);
    EXPECT_EQ(settled.size(), waiting.size());
}

TEST_F(HandoffTest, a_malformed_response_settles_nothing) {
    waiting = {pooled(0), pooled(1)};
    for (const Bytes& nonsense : {Bytes{}, Bytes{1, 2, 3}, all_taken(1), all_taken(3)}) {
        member.respond = [&](const std::vector<Bytes>&) { return nonsense; };
        EXPECT_FALSE(hand_off(member, unsettled));
    }
    member.respond = [](const std::vector<Bytes>&) -> Result<Bytes, std::string> {
        return Err(std::string("gone"));
    };
    EXPECT_FALSE(hand_off(member, unsettled));
    EXPECT_TRUE(settled.empty());
}

TEST(AcceptHandoff, responds_once_with_all_results_in_order) {
    std::deque<txpool::SubmitDone> open;
    std::vector<std::string> texts;
    int responses = 0;
    accept_handoff(
        {Bytes{1}, Bytes{2}, Bytes{3}, Bytes{4}},
        [&](const Bytes&, txpool::SubmitDone done) { open.push_back(std::move(done)); },
        [&](std::vector<std::string> all) {
            ++responses;
            texts = std::move(all);
        });
    ASSERT_EQ(open.size(), 4u);
    open[3](Err(txpool::PoolError::already_mined));
    open[1](Err(txpool::PoolError::already_known));
    open[0]({});
    EXPECT_EQ(responses, 0);
    open[2](Err(txpool::TxError::insufficient_funds));
    EXPECT_EQ(responses, 1);
    EXPECT_EQ(texts,
              (std::vector<std::string>{"", "", "insufficient funds for gas * price + value", ""}));
}

TEST(AcceptHandoff, responds_to_an_empty_request_at_once) {
    bool responded = false;
    accept_handoff(
        {}, [](const Bytes&, const txpool::SubmitDone&) { FAIL(); },
        [&](const std::vector<std::string>& all) { responded = all.empty(); });
    EXPECT_TRUE(responded);
}

}  // namespace
}  // namespace otento::sync
