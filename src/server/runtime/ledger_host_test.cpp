// Follows a client's transaction through the ledger and relay threads. The tests check when it is
// acknowledged, and that a rejected transaction leaves no trace. The other members are fakes.
#include <common/disk/testing/sim_disk.hpp>
#include <ledger/chain/testing/fixture.hpp>
#include <server/runtime/ledger_host.hpp>

#include <gtest/gtest.h>

#include <condition_variable>
#include <future>
#include <mutex>

namespace otento::runtime {
namespace {

using namespace chain::testing;
using disk::testing::SimDisk;

constexpr auto PATIENCE = std::chrono::seconds(120);

/// A fake orderer for three voters. This node is member 1, and member 2 is the leader.
class FixedOrderer final : public ordering::Orderer {
  public:
    FixedOrderer() {
        auto status = std::make_shared<ordering::Status>();
        status->self = 1;
        status->leadership = {.role = raft::Role::follower, .term = 1, .leader = 2};
        for (const raft::NodeId id : {1U, 2U, 3U}) {
            status->configuration.members.push_back({.id = id});
        }
        status_.set(std::move(status));
    }
    [[nodiscard]] Result<void, ordering::ProposeError> propose(ordering::Payload,
                                                               ordering::Term) override {
        return Err(ordering::ProposeError::not_leader);
    }
    [[nodiscard]] std::shared_ptr<const ordering::Status> status() const override {
        return status_.get();
    }
    void change(const std::function<void(ordering::Status&)>& how) {
        auto status = std::make_shared<ordering::Status>(*status_.get());
        how(*status);
        status_.set(std::move(status));
    }

  private:
    Published<ordering::Status> status_;
};

class FakeNetwork final : public p2p::Network {
  public:
    std::atomic<bool> connected = true;

    void send(uint64_t to, p2p::Channel channel, std::shared_ptr<const Bytes> frame) override {
        const std::lock_guard lock(mutex_);
        EXPECT_EQ(to, 2U);
        if (channel == p2p::Channel::kept) {
            ++confirmations_;
            return;
        }
        EXPECT_EQ(channel, p2p::Channel::keep);
        frames_.push_back(*consensus::decode_keep(*frame));
        changed_.notify_all();
    }
    [[nodiscard]] bool reaches(uint64_t) const override { return connected; }
    [[nodiscard]] std::optional<uint64_t> understands(uint64_t) const override {
        return connected ? std::optional(p2p::KEEPS_TRANSACTIONS) : std::nullopt;
    }
    /// Waits for the next frame that the node sends, and returns what it contains.
    consensus::KeepFrame wait_frame() {
        std::unique_lock lock(mutex_);
        EXPECT_TRUE(changed_.wait_for(lock, PATIENCE, [&] { return !frames_.empty(); }));
        consensus::KeepFrame out = frames_.front();
        frames_.erase(frames_.begin());
        return out;
    }
    [[nodiscard]] size_t waiting() {
        const std::lock_guard lock(mutex_);
        return frames_.size();
    }

    [[nodiscard]] size_t confirmations() {
        const std::lock_guard lock(mutex_);
        return confirmations_;
    }

    void send_raft(uint64_t, std::shared_ptr<const Bytes>) override {}
    void answer(uint64_t, std::shared_ptr<const Bytes>) override {}
    void set_members(std::vector<p2p::Endpoint>) override {}
    [[nodiscard]] std::vector<p2p::PeerStatus> peers() const override { return {}; }
    [[nodiscard]] uint16_t p2p_port() const override { return 0; }
    [[nodiscard]] uint16_t raft_port() const override { return 0; }
    void stop() override {}

  private:
    std::mutex mutex_;
    std::condition_variable changed_;
    std::vector<consensus::KeepFrame> frames_;
    size_t confirmations_ = 0;
};

class LedgerHostTest : public testing::Test {
  protected:
    TempFolder folder;
    types::Genesis world = genesis();
    std::unique_ptr<chain::Chain> chain = chain::testing::open_chain(folder.path("chain"), world);
    SystemClock clock;
    InlineExecutor executor;
    SimDisk disk{1};
    SimDisk copies{2};
    FixedOrderer orderer;
    txpool::TxPool pool{{}, consensus::make_pool_head(*chain, clock), open("journal", disk)};
    std::shared_ptr<const txpool::PoolIndex> index = pool.index();
    FakeNetwork network;
    RelayHost relay{{.raft_id = 1}, {*chain, pool, open("copies", copies), orderer, clock}};
    LedgerHost ledger{{.raft_id = 1, .node_secret_key = {}},
                      {*chain, pool, orderer, executor, clock},
                      relay,
                      [](ordering::Index) {}};

    void SetUp() override {
        relay.start(ledger, network);
        ledger.start();
    }
    void TearDown() override {
        ledger.stop();
        relay.stop();
    }
    static std::unique_ptr<txpool::Journal> open(const char* path, SimDisk& on) {
        return *txpool::Journal::open(on, path);
    }
    static types::RecoveredPtr transaction(uint64_t nonce) {
        return transfer(key(1), nonce, key(2).address, 1);
    }
    /// Receives a transaction's rejection message, or an empty string if it was accepted.
    using Answer = std::shared_ptr<std::promise<std::string>>;
    static txpool::SubmitDone tell(Answer answer) {
        return [answer = std::move(answer)](const txpool::Outcome& outcome) {
            answer->set_value(outcome ? std::string() : to_string(outcome.error()));
        };
    }
    std::future<std::string> submit(uint64_t nonce) {
        const auto answer = std::make_shared<std::promise<std::string>>();
        ledger.submit({{.tx = transaction(nonce), .done = tell(answer)}});
        return answer->get_future();
    }
    static std::string answer_of(std::future<std::string>& future) {
        return future.wait_for(PATIENCE) == std::future_status::ready ? future.get() : "no answer";
    }
    void confirm(const consensus::KeepFrame& frame) {
        relay.receive(2, p2p::Channel::kept, consensus::encode_kept(std::vector{frame.number}));
    }
};

TEST_F(LedgerHostTest, a_transaction_is_acknowledged_once_another_member_has_it) {
    auto first = submit(0);
    const consensus::KeepFrame frame = network.wait_frame();
    EXPECT_EQ(frame.transactions.at(0).hash, transaction(0)->hash);
    EXPECT_EQ(first.wait_for(std::chrono::milliseconds(20)), std::future_status::timeout);
    auto again = submit(0);
    EXPECT_EQ(again.wait_for(std::chrono::milliseconds(20)), std::future_status::timeout);
    confirm(frame);
    EXPECT_EQ(answer_of(first), "");
    EXPECT_EQ(answer_of(again), "already known");
    EXPECT_EQ(relay.unsettled().size(), 1U) << "this node is responsible for it until it commits";
}

TEST_F(LedgerHostTest, an_isolated_node_rejects_new_transactions) {
    network.connected = false;
    auto refused = submit(0);
    EXPECT_NE(answer_of(refused).find("reaches no other member"), std::string::npos);
    EXPECT_EQ(index->find(transaction(0)->hash), nullptr);
    EXPECT_EQ(relay.unsettled().size(), 0U);
    network.connected = true;
    auto taken = submit(0);
    const consensus::KeepFrame frame = network.wait_frame();
    network.connected = false;
    auto known = submit(0);  // The node already has it, so an error would be wrong.
    confirm(frame);
    EXPECT_EQ(answer_of(taken), "");
    EXPECT_EQ(answer_of(known), "already known");
}

TEST_F(LedgerHostTest, a_transaction_that_cannot_be_journaled_leaves_no_trace) {
    disk.set_free_bytes(0);
    auto refused = submit(0);
    EXPECT_NE(answer_of(refused).find("cannot write transactions to disk (no space left)"),
              std::string::npos);
    EXPECT_EQ(index->find(transaction(0)->hash), nullptr);
    EXPECT_EQ(network.waiting(), 0U) << "nothing has left";
    auto again = submit(0);
    EXPECT_NE(answer_of(again), "already known");
    EXPECT_EQ(relay.unsettled().size(), 0U);
}

/// Two of three members have lost their disks, and connect to each other before the third can
/// reject them. They must not acknowledge copies of each other's transactions.
TEST_F(LedgerHostTest, an_emptied_node_acknowledges_no_copy_until_it_has_a_leader) {
    const auto be_asked_to_keep = [this](uint64_t number) {
        const std::vector<types::EncodedTransaction> transactions{*transaction(number)};
        relay.receive(2, p2p::Channel::keep, consensus::encode_keep(number, transactions));
        static_cast<void>(relay.unsettled());  // Waits for the relay thread.
    };
    orderer.change([](ordering::Status& status) {
        status.doubt = ordering::Doubt::log_empty;
        status.leadership.leader = 0;
    });
    be_asked_to_keep(0);
    EXPECT_EQ(network.confirmations(), 0U);
    orderer.change([](ordering::Status& status) { status.leadership.leader = 2; });
    be_asked_to_keep(0);
    be_asked_to_keep(1);  // The first has been confirmed by the time this one is written down.
    EXPECT_GE(network.confirmations(), 1U);
}

TEST_F(LedgerHostTest, admission_does_not_reject_a_known_transaction) {
    const auto refuse = [this](uint64_t nonce) {
        const auto answer = std::make_shared<std::promise<std::string>>();
        ledger.refuse(transaction(nonce)->hash, txpool::PoolError::pool_full, tell(answer));
        return answer->get_future();
    };
    auto taken = submit(0);
    auto known = refuse(0);
    auto other = refuse(1);
    EXPECT_EQ(answer_of(other), "txpool is full");
    confirm(network.wait_frame());
    EXPECT_EQ(answer_of(taken), "");
    EXPECT_EQ(answer_of(known), "already known");
}

}  // namespace
}  // namespace otento::runtime
