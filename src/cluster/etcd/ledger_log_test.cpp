#include <cluster/etcd/ledger_log.hpp>
#include <cluster/etcd/testing/server.hpp>

#include <algorithm>

namespace otento::etcd {
namespace {

using raft::Configuration;
using raft::Entry;
using raft::EntryType;

class LedgerLogTest : public ::testing::Test {
  protected:
    static void SetUpTestSuite() {
        server_ = std::make_unique<testing::Server>();
        const std::atomic<bool> stopping{false};
        LedgerLog log(server_->order, stopping);
        for (int tries = 0; tries < 1000 && !log.last(); ++tries) {
            std::this_thread::sleep_for(std::chrono::milliseconds(10));
        }
        ASSERT_TRUE(log.last()) << log.last().error().text;
    }
    static void TearDownTestSuite() { server_.reset(); }

    void SetUp() override {
        order.access = server_->order.access;
        order.prefix =
            std::string("/") + ::testing::UnitTest::GetInstance()->current_test_info()->name();
    }

    static Entry block(Index index, Term term, Bytes payload) {
        return {.index = index,
                .term = term,
                .type = EntryType::normal,
                .payload = std::make_shared<const Bytes>(std::move(payload))};
    }
    /// Wins an uncontested election and returns the leadership.
    Leadership lead(LedgerLog& log) {
        const auto lease = log.grant_lease(60);
        EXPECT_TRUE(lease);
        auto won = log.campaign(1, *lease);
        EXPECT_TRUE(won && *won);
        return **won;
    }

    static inline std::unique_ptr<testing::Server> server_;
    Order order;
    std::atomic<bool> stopping{false};
};

TEST_F(LedgerLogTest, keeps_the_first_genesis_hash) {
    LedgerLog own(order, stopping);
    EXPECT_EQ(*own.genesis(), std::nullopt);
    EXPECT_EQ(*own.start_block(), std::nullopt);
    const StartBlock start{.number = 341, .hash = Hash{{3}}};
    ASSERT_TRUE(own.create(Hash{{1}}, start));
    ASSERT_TRUE(own.create(Hash{{2}}, {}));
    EXPECT_EQ(*own.start_block(), start);
    EXPECT_EQ(*own.genesis(), Hash{{1}});
}

TEST_F(LedgerLogTest, gives_each_member_a_unique_id) {
    std::vector<std::thread> threads;
    for (uint8_t who = 0; who < 8; ++who) {
        threads.emplace_back([this, who] {
            LedgerLog own(order, stopping);
            const auto members = own.update_members([who](const Configuration& known) {
                Configuration out = known;
                out.members.push_back({.id = known.members.size() + 1, .address = {who}});
                return std::ranges::any_of(
                           known.members,
                           [who](const raft::Member& one) { return one.address == Bytes{who}; })
                           ? known
                           : out;
            });
            EXPECT_TRUE(members) << members.error().text;
        });
    }
    for (std::thread& thread : threads) {
        thread.join();
    }
    LedgerLog own(order, stopping);
    const auto entries = own.read(1, 100);
    ASSERT_TRUE(entries) << entries.error().text;
    ASSERT_EQ(entries->size(), 8u);
    const auto newest = raft::decode_configuration(*entries->back().payload);
    ASSERT_EQ(newest->members.size(), 8u);
    EXPECT_EQ(newest->members.back().id, 8u);
    EXPECT_EQ(*own.last(), 8u);
}

TEST_F(LedgerLogTest, lets_only_the_leader_append) {
    LedgerLog own(order, stopping);
    const Leadership first = lead(own);
    EXPECT_EQ(first.term, 1u);
    EXPECT_TRUE(*own.append(std::vector{block(1, 1, {1}), block(2, 1, {2})}, first));
    EXPECT_FALSE(*own.append(std::vector{block(2, 1, {9})}, first)) << "an index is taken once";
    EXPECT_EQ(*own.campaign(2, *own.grant_lease(60)), std::nullopt) << "somebody leads";
    ASSERT_TRUE(own.resign(first));
    EXPECT_EQ(*own.leader(), Leader{});
    const auto second = own.campaign(2, *own.grant_lease(60));
    ASSERT_TRUE(second && *second);
    EXPECT_EQ((*second)->term, 2u);
    EXPECT_EQ(own.leader()->id, 2u);
    EXPECT_EQ(own.leader()->term, 2u);
    EXPECT_FALSE(own.leader()->lease.empty());
    EXPECT_FALSE(*own.append(std::vector{block(3, 1, {3})}, first))
        << "whoever led before does not";
    ASSERT_TRUE(own.resign(first)) << "nor takes it from the next one";
    EXPECT_TRUE(*own.append(std::vector{block(3, 2, {4})}, **second));
    const auto entries = own.read(2, 10);
    ASSERT_EQ(entries->size(), 2u);
    EXPECT_EQ(*(*entries)[1].payload, Bytes{4});
    EXPECT_EQ((*entries)[1].term, 2u);
}

TEST_F(LedgerLogTest, appends_only_at_the_end_of_the_log) {
    LedgerLog own(order, stopping);
    const Leadership leadership = lead(own);
    EXPECT_FALSE(*own.append(std::vector{block(5, 1, {5})}, leadership)) << "the log is empty";
    EXPECT_TRUE(*own.append(std::vector{block(1, 1, {1}), block(2, 1, {2})}, leadership));
    EXPECT_FALSE(*own.append(std::vector{block(4, 1, {4})}, leadership)) << "entry 3 is missing";
    ASSERT_TRUE(own.compact(3));
    EXPECT_FALSE(*own.append(std::vector{block(1, 1, {9})}, leadership)) << "entry 1 was cut";
    EXPECT_TRUE(*own.append(std::vector{block(3, 1, {3})}, leadership));
    EXPECT_EQ(*own.last(), 3u);
}

TEST_F(LedgerLogTest, takes_entries_larger_than_a_value) {
    LedgerLog own(order, stopping);
    const Leadership leadership = lead(own);
    Bytes large(5'000'001);
    for (size_t i = 0; i < large.size(); ++i) {
        large[i] = static_cast<uint8_t>(i * 7 + i / 1000);
    }
    ASSERT_TRUE(*own.append(std::vector{block(1, 1, large)}, leadership));
    ASSERT_TRUE(*own.append(std::vector{block(2, 1, {2})}, leadership));
    const auto entries = own.read(1, 10);
    ASSERT_TRUE(entries) << entries.error().text;
    ASSERT_EQ(entries->size(), 2u);
    EXPECT_TRUE(*(*entries)[0].payload == large);
    ASSERT_TRUE(own.compact(2));
    EXPECT_EQ(*own.first(), 2u);
    EXPECT_EQ(own.read(1, 10)->front().index, 2u)
        << "whoever lacks older ones sees that they are gone";
}

TEST_F(LedgerLogTest, drops_a_member_whose_lease_expires) {
    LedgerLog own(order, stopping);
    const auto lease = own.grant_lease(1);
    ASSERT_TRUE(*own.campaign(1, *lease));
    ASSERT_TRUE(own.report({.id = 1, .applied = 7, .address = {5}}, *lease));
    EXPECT_EQ(*own.live_members(),
              (std::vector<LiveMember>{{.id = 1, .applied = 7, .address = {5}}}));
    EXPECT_TRUE(own.renew_lease(*lease));
    for (int tries = 0; tries < 1000 && own.leader()->id != 0; ++tries) {
        std::this_thread::sleep_for(std::chrono::milliseconds(10));
    }
    EXPECT_EQ(own.leader()->id, 0u);
    EXPECT_TRUE(own.live_members()->empty());
    EXPECT_EQ(own.renew_lease(*lease).error().kind, Failure::lease_expired);
}

TEST_F(LedgerLogTest, imports_a_complete_raft_log) {
    LedgerLog own(order, stopping);
    ASSERT_TRUE(own.announce_migration({.id = 2, .last_term = 3, .last_index = 9, .applied = 8}));
    const auto migrating_members = own.migrating_members();
    ASSERT_EQ(migrating_members->size(), 1u);
    EXPECT_EQ((*migrating_members)[0].last_term, 3u);
    EXPECT_EQ((*migrating_members)[0].last_index, 9u);
    EXPECT_EQ((*migrating_members)[0].applied, 8u);
    ASSERT_TRUE(own.import_entries(std::vector{block(8, 3, {8}), block(9, 3, {9})}));
    ASSERT_TRUE(own.finish_migration(Hash{{7}}, 3, 9, {.members = {{.id = 2, .address = {1}}}}));
    EXPECT_EQ(*own.genesis(), Hash{{7}});
    EXPECT_EQ(*own.last(), 9u);
    EXPECT_TRUE(own.migrating_members()->empty());
    EXPECT_EQ(lead(own).term, 4u);
}

TEST(Failures, are_classified_by_the_etcd_error) {
    const auto kind = [](const char* body) { return read_failure("http://a:1", body).kind; };
    EXPECT_EQ(kind(R"({"error":"etcdserver: mvcc: database space exceeded","code":8})"),
              Failure::no_space);
    EXPECT_EQ(kind(R"({"error":{"message":"etcdserver: requested lease not found"}})"),
              Failure::lease_expired);
    EXPECT_EQ(kind(R"({"error":"etcdserver: no leader","code":14})"), Failure::unreachable);
    EXPECT_EQ(read_failure("http://a:1", "<html>").text,
              "http://a:1: the response is not from an etcd server; check the endpoint");
    std::atomic<bool> stopping{false};
    LedgerLog nowhere({.access = {.endpoints = {"http://127.0.0.1:1"}}, .prefix = "/x"}, stopping);
    EXPECT_EQ(nowhere.last().error().kind, Failure::unreachable);
}

}  // namespace
}  // namespace otento::etcd
