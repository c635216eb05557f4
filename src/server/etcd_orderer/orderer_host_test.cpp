// Runs the same tests of the OrdererHost contract against the built-in Raft and against etcd.
#include <cluster/etcd/testing/server.hpp>
#include <ledger/chain/testing/fixture.hpp>
#include <server/etcd_orderer/etcd_host.hpp>
#include <server/runtime/raft_host.hpp>

#include <gtest/gtest.h>

#include <condition_variable>
#include <future>
#include <mutex>

namespace otento::etcd_orderer {
namespace {

using chain::testing::TempFolder;

constexpr auto SOON = std::chrono::seconds(60);

consensus::MemberAddress own_address() {
    return {.raft_id = 1, .host = "127.0.0.1", .p2p_port = 30303, .raft_port = 50400};
}

class NoNetwork final : public p2p::Network {
  public:
    void send_raft(uint64_t, std::shared_ptr<const Bytes>) override {}
    void send(uint64_t, p2p::Channel, std::shared_ptr<const Bytes>) override {}
    void answer(uint64_t, std::shared_ptr<const Bytes>) override {}
    void set_members(std::vector<p2p::Endpoint>) override {}
    [[nodiscard]] bool reaches(uint64_t) const override { return false; }
    [[nodiscard]] std::optional<uint64_t> understands(uint64_t) const override { return {}; }
    [[nodiscard]] std::vector<p2p::PeerStatus> peers() const override { return {}; }
    [[nodiscard]] uint16_t p2p_port() const override { return 0; }
    [[nodiscard]] uint16_t raft_port() const override { return 0; }
    void stop() override {}
};

/// Records the events that an orderer sends to the ledger thread.
class EventRecorder final : public ordering::OrdererEvents {
  public:
    void on_committed(std::vector<ordering::Committed> entries) override {
        const std::lock_guard lock(mutex_);
        std::ranges::move(entries, std::back_inserter(entries_));
        changed_.notify_all();
    }
    void on_leadership(const ordering::Leadership& leadership) override {
        const std::lock_guard lock(mutex_);
        leadership_ = leadership;
        changed_.notify_all();
    }
    void on_proposal_refused(ordering::Payload, ordering::ProposeError) override {
        const std::lock_guard lock(mutex_);
        ++refused_;
        changed_.notify_all();
    }
    ordering::Term await_lead() {
        std::unique_lock lock(mutex_);
        EXPECT_TRUE(changed_.wait_for(lock, SOON, [this] {
            return leadership_.role == raft::Role::leader && !entries_.empty() &&
                   entries_.back().term == leadership_.term;
        }));
        return leadership_.term;
    }
    std::vector<ordering::Committed> await_blocks(size_t count) {
        std::unique_lock lock(mutex_);
        const auto blocks = [this] {
            return static_cast<size_t>(
                std::ranges::count_if(entries_, &ordering::Committed::is_block));
        };
        EXPECT_TRUE(changed_.wait_for(lock, SOON, [&] { return blocks() >= count; }));
        return entries_;
    }

  private:
    std::mutex mutex_;
    std::condition_variable changed_;
    std::vector<ordering::Committed> entries_;
    ordering::Leadership leadership_;
    int refused_ = 0;
};

enum class Kind { raft, etcd };

class OrdererHostTest : public testing::TestWithParam<Kind> {
  protected:
    static void SetUpTestSuite() { server_ = std::make_unique<etcd::testing::Server>(); }
    static void TearDownTestSuite() { server_.reset(); }

    /// Starts a host as the only member of its cluster. A later call continues the same log.
    std::unique_ptr<runtime::OrdererHost> open(ordering::Index applied) {
        return GetParam() == Kind::raft ? open_raft(applied) : open_etcd(applied);
    }
    static ordering::Payload block(uint8_t byte) {
        return std::make_shared<const Bytes>(Bytes(100, byte));
    }

    SystemClock clock;
    NoNetwork network;

  private:
    static raft::Member own() {
        return {.id = 1, .voter = true, .address = consensus::encode_member(own_address())};
    }

    std::unique_ptr<runtime::OrdererHost> open_raft(ordering::Index applied) {
        ordering::ReplicaOptions options;
        options.raft.id = 1;
        options.raft.seed = 1;
        options.identity = {.raft_id = 1, .node_key = {}, .cluster = {}};
        options.log.directory = folder_.path("raft");
        options.bootstrap.members = {own()};
        options.applied_index = applied;
        EXPECT_TRUE(disk_->create_directories(options.log.directory));
        auto replica = ordering::Replica::open(*disk_, options, clock.monotonic_ns() / 1'000'000);
        EXPECT_TRUE(replica) << replica.error().text;
        runtime::RaftHooks hooks;
        hooks.flush_state = [](const std::function<void(bool)>& done) { done(true); };
        hooks.fetch_state = [] {};
        hooks.sightings = [] { return std::vector<consensus::PeerObservation>{}; };
        hooks.missing_blocks = [] { return uint64_t{0}; };
        hooks.removed = [] {};
        hooks.health_signals = [](const raft::Configuration&) { return health::HealthSignals{}; };
        hooks.admits = [](const raft::Message&, uint64_t) { return true; };
        hooks.log_failed = [](const std::string&) {};
        return std::make_unique<runtime::RaftHost>(*std::move(replica), sync::MemberDirectory({}),
                                                   runtime::RaftHostOptions{}, std::move(hooks),
                                                   clock);
    }

    std::unique_ptr<runtime::OrdererHost> open_etcd(ordering::Index applied) {
        EtcdHostOptions options{.own = own(), .applied = applied};
        options.order.access = server_->order.access;
        options.order.prefix =
            std::string("/") + testing::UnitTest::GetInstance()->current_test_info()->name();
        EtcdHooks hooks;
        hooks.fetch_state = [] {};
        hooks.health_signals = [](const raft::Configuration&) { return health::HealthSignals{}; };
        hooks.save_members = [](ordering::Term, const raft::Configuration&) {};
        return std::make_unique<EtcdHost>(std::move(options), std::move(hooks), clock);
    }

    static inline std::unique_ptr<etcd::testing::Server> server_;
    TempFolder folder_;
    std::unique_ptr<disk::Disk> disk_ = disk::make_posix_disk();
};

TEST_P(OrdererHostTest, delivers_each_proposal_once_and_in_order) {
    EventRecorder ledger;
    const auto host = open(0);
    host->start(ledger, network);
    const ordering::Term term = ledger.await_lead();
    EXPECT_TRUE(host->status()->leads());
    EXPECT_EQ(host->status()->leadership.term, term);
    for (uint8_t i = 1; i <= 20; ++i) {
        ASSERT_TRUE(host->propose(block(i), term));
    }
    uint8_t next = 1;
    ordering::Index last = 0;
    for (const ordering::Committed& entry : ledger.await_blocks(20)) {
        EXPECT_EQ(entry.index, last + 1);
        last = entry.index;
        if (entry.is_block) {
            EXPECT_EQ(entry.term, term);
            EXPECT_EQ(*entry.payload, *block(next++));
        }
        host->applied(entry.index);
    }
    EXPECT_EQ(next, 21);
    EXPECT_EQ(host->propose(block(0), term + 1).error(), ordering::ProposeError::not_leader);
    std::promise<bool> caught_up;
    host->catch_up(60'000, [&](bool ok) { caught_up.set_value(ok); });
    EXPECT_TRUE(caught_up.get_future().get());
    host->stop();
    EXPECT_EQ(host->propose(block(0), term).error(), ordering::ProposeError::stopped);
}

TEST_P(OrdererHostTest, resumes_after_the_applied_entry_in_a_later_term) {
    ordering::Term before = 0;
    ordering::Index applied = 0;
    {
        EventRecorder ledger;
        const auto host = open(0);
        host->start(ledger, network);
        before = ledger.await_lead();
        for (uint8_t i = 1; i <= 3; ++i) {
            ASSERT_TRUE(host->propose(block(i), before));
        }
        const auto entries = ledger.await_blocks(3);
        applied = entries[entries.size() - 2].index;  // The last one is lost with the process.
        host->stop();
    }
    EventRecorder ledger;
    const auto host = open(applied);
    host->start(ledger, network);
    EXPECT_GT(ledger.await_lead(), before);
    const auto entries = ledger.await_blocks(1);
    EXPECT_EQ(entries.front().index, applied + 1);
    EXPECT_EQ(*entries.front().payload, *block(3));
    EXPECT_EQ(entries.front().term, before);
}

TEST_P(OrdererHostTest, fails_a_read_that_cannot_catch_up) {
    EventRecorder ledger;
    const auto host = open(0);
    host->start(ledger, network);
    const ordering::Term term = ledger.await_lead();
    ASSERT_TRUE(host->propose(block(1), term));
    static_cast<void>(ledger.await_blocks(1));
    // Nothing is ever applied here.
    std::promise<bool> caught_up;
    host->catch_up(50, [&](bool ok) { caught_up.set_value(ok); });
    EXPECT_FALSE(caught_up.get_future().get());
}

INSTANTIATE_TEST_SUITE_P(All, OrdererHostTest, testing::Values(Kind::raft, Kind::etcd),
                         [](const auto& kind) {
                             return kind.param == Kind::raft ? "raft" : "etcd";
                         });

}  // namespace
}  // namespace otento::etcd_orderer
