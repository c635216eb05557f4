// Goal: after a client receives a hash two nodes have the transaction, and after an error none has
// it (docs/internals/adr/0011-acknowledge-after-two-nodes.md). Method: drive several relays step by
// step and deliver or drop their frames.
#include <cluster/consensus/relay.hpp>

#include <common/base/clock.hpp>
#include <common/crypto/keccak.hpp>
#include <common/disk/testing/sim_disk.hpp>

#include <gtest/gtest.h>

#include <set>

namespace otento::consensus {
namespace {

using disk::testing::SimDisk;
using ordering::NodeId;

class CompanyClock final : public Clock {
  public:
    uint64_t now_ns = 1'000'000'000;
    [[nodiscard]] uint64_t monotonic_ns() const noexcept override { return now_ns; }
    [[nodiscard]] uint64_t unix_ns() const noexcept override { return now_ns; }
};

struct Mail {
    NodeId from;
    NodeId to;
    FrameKind kind;
    Bytes frame;
};

/// The state that all nodes share: the frames in flight, the chain, and which nodes are down.
struct SharedState {
    CompanyClock clock;
    std::vector<NodeId> members{1, 2, 3};
    std::vector<Mail> in_flight;
    std::set<Hash> committed;
    std::set<Hash> impossible;
    std::set<NodeId> down;
    std::set<NodeId> old_release;
    std::set<NodeId> hint_takers;
};

EncodedTransaction accepted(uint8_t fill, size_t size = 100) {
    const Bytes encoded(size, fill);
    return {.encoded = std::make_shared<const Bytes>(encoded),
            .hash = crypto::keccak256(encoded),
            .accepted_ms = 5};
}

class Member final : public RelayPort {
  public:
    Member(NodeId id, SharedState& shared) : id_(id), company_(shared), disk(id) {
        options.raft_id = id;
        options.first_number = 1000 * id;
        start();
    }

    void start(const std::vector<EncodedTransaction>& own = {}) {
        relay.reset();
        relay = std::make_unique<Relay>(options, *this, company_.clock, own,
                                        *txpool::Journal::open(disk, "copies"));
    }
    /// Simulates a client transaction that the pool has accepted, and collects the response.
    void accept(const EncodedTransaction& tx, bool already_known = false) {
        pool.insert(tx.hash);
        relay->accept(tx, already_known, [this](const txpool::Outcome& outcome) { note(outcome); });
        relay->run();
    }
    void reject(const EncodedTransaction& tx, txpool::Rejection rejection) {
        relay->reject(tx.hash, std::move(rejection),
                      [this](const txpool::Outcome& outcome) { note(outcome); });
    }
    void note(const txpool::Outcome& outcome) {
        responses.push_back(outcome ? std::string() : to_string(outcome.error()));
    }

    [[nodiscard]] std::vector<NodeId> others() const override {
        std::vector<NodeId> out = company_.members;
        std::erase(out, id_);
        return out;
    }
    [[nodiscard]] Contact contact(NodeId member) const override {
        return company_.down.contains(member)          ? Contact::none
               : company_.old_release.contains(member) ? Contact::forward_only
                                                       : Contact::stores_copies;
    }
    [[nodiscard]] bool accepts_hints(NodeId member) const override {
        return company_.hint_takers.contains(member);
    }
    void send(NodeId to, FrameKind kind, std::shared_ptr<const Bytes> frame) override {
        company_.in_flight.push_back({.from = id_, .to = to, .kind = kind, .frame = *frame});
    }
    void offer(std::vector<EncodedTransaction> transactions) override {
        for (const EncodedTransaction& tx : transactions) {
            offered.push_back(tx.hash);
            pool.insert(tx.hash);
        }
    }
    [[nodiscard]] bool is_in_pool(const Hash& hash) const override { return pool.contains(hash); }
    [[nodiscard]] size_t room_in_pool() const override { return room; }
    [[nodiscard]] bool is_committed(const Hash& hash) const override {
        return company_.committed.contains(hash);
    }
    [[nodiscard]] bool can_be_mined(const EncodedTransaction& tx) const override {
        return !company_.impossible.contains(tx.hash);
    }

  private:
    NodeId id_;
    SharedState& company_;

  public:
    RelayOptions options;
    SimDisk disk;
    std::set<Hash> pool;
    std::vector<Hash> offered;
    std::vector<std::string> responses;
    size_t room = 1000;
    std::unique_ptr<Relay> relay;
};

using Responses = std::vector<std::string>;

class RelayTest : public ::testing::Test {
  protected:
    SharedState shared;
    std::map<NodeId, std::unique_ptr<Member>> nodes;

    void SetUp() override {
        for (const NodeId id : shared.members) {
            nodes[id] = std::make_unique<Member>(id, shared);
        }
        lead(1);
    }
    Member& node(NodeId id) { return *nodes.at(id); }
    void lead(NodeId leader) {
        for (auto& [id, member] : nodes) {
            if (!shared.down.contains(id)) {
                member->relay->on_leadership(
                    {.role = leader == id ? raft::Role::leader : raft::Role::follower,
                     .term = ++term,
                     .leader = leader});
                member->relay->run();
            }
        }
    }
    /// Delivers frames until none is in flight. Frames to or from nodes that are down are lost.
    size_t deliver() {
        size_t count = 0;
        while (!shared.in_flight.empty()) {
            for (const Mail& in_flight : std::exchange(shared.in_flight, {})) {
                if (shared.down.contains(in_flight.to) || shared.down.contains(in_flight.from)) {
                    continue;
                }
                ++count;
                Relay& relay = *node(in_flight.to).relay;
                in_flight.kind == FrameKind::keep   ? relay.on_keep(in_flight.from, in_flight.frame)
                : in_flight.kind == FrameKind::kept ? relay.on_kept(in_flight.from, in_flight.frame)
                                                    : void();
                relay.run();
            }
        }
        return count;
    }
    void pass_ms(uint64_t ms) {
        for (uint64_t passed = 0; passed < ms; passed += 100) {
            shared.clock.now_ns += std::min<uint64_t>(100, ms - passed) * NS_PER_MS;
            for (auto& [id, member] : nodes) {
                if (!shared.down.contains(id) &&
                    member->relay->next_deadline_ns() <= shared.clock.now_ns) {
                    member->relay->run();
                }
            }
        }
    }
    void commit(const EncodedTransaction& tx) {
        shared.committed.insert(tx.hash);
        for (auto& [id, member] : nodes) {
            member->pool.erase(tx.hash);
            if (!shared.down.contains(id)) {
                member->relay->on_committed({&tx.hash, 1});
            }
        }
    }
    /// Simulates the loss of a machine together with its disk.
    void lose(NodeId id) { shared.down.insert(id); }
    [[nodiscard]] std::vector<NodeId> receivers() const {
        std::vector<NodeId> out;
        for (const Mail& in_flight : shared.in_flight) {
            out.push_back(in_flight.to);
        }
        return out;
    }

    uint64_t term = 0;
};

TEST_F(RelayTest, a_hash_waits_until_another_member_has_the_transaction_written) {
    for (const NodeId taker : {2U, 1U}) {  // A follower, and the leader.
        Member& member = node(taker);
        member.accept(accepted(static_cast<uint8_t>(taker)));
        EXPECT_EQ(member.responses, Responses{});
        EXPECT_EQ(receivers(), std::vector<NodeId>{taker == 1 ? 2U : 1U});
        deliver();
        EXPECT_EQ(member.responses, Responses{""});
    }
    EXPECT_EQ(node(1).offered, std::vector{accepted(2).hash}) << "the leader mints it";
    EXPECT_TRUE(node(2).offered.empty());
}

TEST_F(RelayTest, a_commit_also_releases_the_response) {
    node(2).accept(accepted(1));
    shared.in_flight.clear();
    commit(accepted(1));
    EXPECT_EQ(node(2).responses, Responses{""});
    EXPECT_EQ(node(2).relay->unsettled_count(), 0U);
}

TEST_F(RelayTest, a_repeated_submission_waits_with_the_first) {
    node(2).accept(accepted(1));
    node(2).accept(accepted(1), true);
    EXPECT_EQ(node(2).responses, Responses{});
    EXPECT_EQ(shared.in_flight.size(), 1U);
    deliver();
    EXPECT_EQ(node(2).responses, (Responses{"", "already known"}));
    node(2).accept(accepted(1), true);
    EXPECT_EQ(node(2).responses.size(), 3U) << "it is safe already";
    node(1).accept(accepted(1), true);
    EXPECT_EQ(node(1).responses, Responses{"already known"}) << "the leader has it, and its giver";
}

TEST_F(RelayTest, a_known_transaction_is_not_rejected) {
    node(2).reject(accepted(1), txpool::PoolError::pool_full);
    EXPECT_EQ(node(2).responses, Responses{"txpool is full"});
    node(2).accept(accepted(1));
    node(2).reject(accepted(1), txpool::PoolError::pool_full);
    EXPECT_EQ(node(2).responses.size(), 1U);
    deliver();
    EXPECT_EQ(node(2).responses, (Responses{"txpool is full", "", "already known"}));
    commit(accepted(1));
    node(2).reject(accepted(1), txpool::TxError::nonce_too_low);
    EXPECT_EQ(node(2).responses.back(),
              "nonce too low: the transaction is already known, it is in a block");
}

TEST_F(RelayTest, a_lost_frame_is_resent_and_also_sent_to_another_member) {
    node(2).accept(accepted(1));
    shared.in_flight.clear();
    pass_ms(900);
    EXPECT_TRUE(shared.in_flight.empty());
    pass_ms(400);
    EXPECT_EQ(receivers(), (std::vector<NodeId>{1, 3}));
    lose(1);
    deliver();
    EXPECT_EQ(node(2).responses, Responses{""});
}

TEST_F(RelayTest, a_member_with_a_full_disk_confirms_nothing) {
    node(1).accept(accepted(1));
    node(2).disk.set_free_bytes(0);
    deliver();
    EXPECT_EQ(node(1).responses, Responses{});
    EXPECT_EQ(node(2).relay->unsettled_count(), 0U);
    pass_ms(1300);
    EXPECT_EQ(receivers(), std::vector<NodeId>{3});
    deliver();
    EXPECT_EQ(node(1).responses, Responses{""});
    node(1).accept(accepted(2));
    EXPECT_EQ(receivers(), std::vector<NodeId>{3}) << "who answered is asked first from then on";
}

TEST_F(RelayTest, what_the_leader_had_accepted_outlives_its_machine) {
    node(1).accept(accepted(1));
    deliver();
    ASSERT_EQ(node(1).responses, Responses{""});
    lose(1);
    lead(3);
    EXPECT_EQ(receivers(), std::vector<NodeId>{3}) << "at once";
    deliver();
    EXPECT_EQ(node(3).offered, std::vector{accepted(1).hash});
}

TEST_F(RelayTest, a_new_leader_mints_its_copies) {
    node(1).accept(accepted(1));
    deliver();
    lose(1);
    lead(2);
    node(2).relay->run();
    EXPECT_EQ(node(2).offered, std::vector{accepted(1).hash});
}

TEST_F(RelayTest, a_copy_survives_the_process_and_a_committed_one_does_not_come_back) {
    node(1).accept(accepted(1));
    node(1).accept(accepted(2));
    pass_ms(100);
    deliver();
    ASSERT_EQ(node(1).responses.size(), 2U);
    node(2).disk.kill();
    shared.committed.insert(accepted(2).hash);
    node(2).start();
    ASSERT_EQ(node(2).relay->unsettled().size(), 1U);
    EXPECT_EQ(node(2).relay->unsettled()[0].hash, accepted(1).hash);
    EXPECT_EQ(node(2).relay->unsettled()[0].accepted_ms, 5U);
}

TEST_F(RelayTest, nothing_is_sent_twice_while_the_leader_stays) {
    node(2).accept(accepted(1));
    node(1).accept(accepted(2));
    deliver();
    pass_ms(29'000);
    EXPECT_TRUE(shared.in_flight.empty());
    pass_ms(1'300);
    EXPECT_EQ(receivers(), std::vector<NodeId>{1}) << "after a long silence the leader is asked";
}

TEST_F(RelayTest, after_a_leader_change_the_origin_sends_before_the_copy_holder) {
    node(2).accept(accepted(1));
    deliver();
    lead(3);
    EXPECT_EQ(receivers(), std::vector<NodeId>{3});
    deliver();
    commit(accepted(1));
    pass_ms(2'000);
    EXPECT_TRUE(shared.in_flight.empty()) << "the old leader had no need to";
    node(2).accept(accepted(2));
    deliver();
    lose(2);
    lead(1);
    EXPECT_TRUE(shared.in_flight.empty());
    pass_ms(1'300);
    EXPECT_EQ(receivers(), std::vector<NodeId>{1}) << "but it answers for what nobody else sends";
}

TEST_F(RelayTest, without_a_leader_another_member_stores_the_copy) {
    node(2).relay->on_leadership({.role = raft::Role::follower, .term = 9, .leader = 0});
    node(2).accept(accepted(1));
    deliver();
    EXPECT_EQ(node(2).responses, Responses{""});
    lead(3);
    EXPECT_EQ(receivers(), std::vector<NodeId>{3});
}

TEST_F(RelayTest, a_cluster_of_one_needs_no_other_disk) {
    shared.members = {1};
    node(1).accept(accepted(1));
    EXPECT_EQ(node(1).responses, Responses{""});
    EXPECT_TRUE(shared.in_flight.empty());
}

TEST_F(RelayTest, without_wait_for_copy_it_responds_at_once_and_still_forwards) {
    for (const NodeId id : {1U, 2U}) {
        node(id).options.wait_for_copy = false;
        node(id).start();
    }
    lead(3);
    lead(1);
    node(1).accept(accepted(1));
    node(2).accept(accepted(2));
    EXPECT_EQ(node(1).responses, Responses{""});
    EXPECT_EQ(node(2).responses, Responses{""});
    EXPECT_EQ(receivers(), std::vector<NodeId>{1});
}

TEST_F(RelayTest, a_leader_of_an_older_release_confirms_by_committing) {
    shared.old_release = {1, 3};
    node(2).accept(accepted(1));
    ASSERT_EQ(shared.in_flight.size(), 1U);
    EXPECT_EQ(shared.in_flight[0].kind, FrameKind::transactions);
    EXPECT_EQ(decode_transactions(shared.in_flight[0].frame, 0).at(0).hash, accepted(1).hash);
    shared.in_flight.clear();
    EXPECT_EQ(node(2).responses, Responses{});
    pass_ms(1'300);
    EXPECT_EQ(receivers(), std::vector<NodeId>{1}) << "and is sent it again until then";
    commit(accepted(1));
    EXPECT_EQ(node(2).responses, Responses{""});
    // Meanwhile a member that supports copies is asked to store one.
    shared.in_flight.clear();
    shared.old_release = {1};
    node(2).accept(accepted(2));
    EXPECT_EQ(receivers(), (std::vector<NodeId>{1, 3}));
    deliver();
    EXPECT_EQ(node(2).responses.size(), 2U);
}

TEST_F(RelayTest, a_pending_response_fails_only_when_another_transaction_uses_the_nonce) {
    node(2).accept(accepted(1));
    shared.in_flight.clear();
    node(2).pool.clear();  // The sender replaced it, but another member has a copy.
    pass_ms(5'000);
    EXPECT_EQ(node(2).responses, Responses{});
    EXPECT_TRUE(shared.in_flight.empty()) << "nobody wants it any more";
    shared.impossible.insert(accepted(1).hash);
    pass_ms(5'000);
    EXPECT_EQ(node(2).responses, Responses{"nonce too low"});
}

TEST_F(RelayTest, the_pool_is_offered_what_it_has_room_for) {
    node(1).room = 0;
    for (uint8_t i = 1; i <= 3; ++i) {
        node(2).accept(accepted(i));
    }
    pass_ms(100);
    deliver();
    EXPECT_EQ(node(2).responses.size(), 3U) << "safe is one thing, minted another";
    EXPECT_TRUE(node(1).offered.empty());
    node(1).room = 2;
    node(1).relay->run();
    EXPECT_EQ(node(1).offered, (std::vector{accepted(1).hash, accepted(2).hash}));
    node(1).relay->run();
    EXPECT_EQ(node(1).offered.size(), 3U);
    node(1).pool.erase(accepted(2).hash);  // The pool did not accept it after all.
    pass_ms(1'500);
    node(1).relay->run();
    EXPECT_EQ(node(1).offered.size(), 4U);
    EXPECT_EQ(node(1).offered.back(), accepted(2).hash);
}

TEST_F(RelayTest, too_many_overdue_responses_cause_overload) {
    node(2).options.overdue_max = 3;
    node(2).start();
    lead(3);
    lose(1);
    lose(3);
    for (uint8_t i = 1; i <= 3; ++i) {
        node(2).accept(accepted(i));
    }
    EXPECT_FALSE(node(2).relay->is_overloaded());
    pass_ms(1'300);
    EXPECT_TRUE(node(2).relay->is_overloaded());
    shared.down.clear();
    pass_ms(300);
    deliver();
    pass_ms(300);
    EXPECT_FALSE(node(2).relay->is_overloaded());
    EXPECT_EQ(node(2).responses.size(), 3U);
}

TEST_F(RelayTest, only_the_member_that_was_asked_can_confirm) {
    node(2).accept(accepted(1));
    const uint64_t number = decode_keep(shared.in_flight.at(0).frame)->number;
    node(2).relay->on_kept(3, encode_kept(std::vector{number}));
    node(2).relay->on_kept(1, encode_kept(std::vector{number + 1}));
    for (const Bytes& nonsense : {Bytes{}, Bytes{0xc1}, Bytes{0xc1, 0xc0}, Bytes{0x80}}) {
        node(2).relay->on_kept(1, nonsense);
        node(2).relay->on_keep(1, nonsense);
    }
    EXPECT_EQ(node(2).responses, Responses{});
    node(2).relay->on_kept(1, encode_kept(std::vector{number}));
    EXPECT_EQ(node(2).responses, Responses{""});
}

TEST_F(RelayTest, sends_a_single_transaction_at_once_and_batches_many) {
    node(2).accept(accepted(0));
    EXPECT_EQ(shared.in_flight.size(), 1U);
    for (uint8_t i = 1; i <= 200; ++i) {
        node(2).accept(accepted(i, 2'000));
    }
    EXPECT_EQ(shared.in_flight.size(), 1U) << "the others gather until it is confirmed";
    constexpr size_t FRAMES = 1 + 200 * 2'000 / (128 << 10) + 1;
    EXPECT_EQ(deliver(), 2 * FRAMES);
    EXPECT_EQ(node(2).responses.size(), 201U);
    node(2).accept(accepted(201));
    EXPECT_TRUE(shared.in_flight.empty()) << "where there was a crowd, there will be one again";
    pass_ms(5);
    EXPECT_EQ(shared.in_flight.size(), 1U);
    shared.in_flight.clear();
    node(2).accept(accepted(202));
    EXPECT_TRUE(shared.in_flight.empty());
    pass_ms(20);
    EXPECT_EQ(shared.in_flight.size(), 1U) << "a lost letter does not hold up the next one";
}

TEST_F(RelayTest, a_full_batch_waits_only_for_the_previous_acknowledgement) {
    uint8_t next = 0;
    const auto submit_at = [&](size_t count) {
        for (size_t i = 0; i < count; ++i) {
            node(2).accept(accepted(next++));
        }
        return shared.in_flight.size();
    };
    submit_at(3);
    deliver();
    EXPECT_EQ(submit_at(15), 0U);
    EXPECT_EQ(node(2).relay->missing_for_frame(), 1U);
    EXPECT_EQ(submit_at(1), 1U);
    EXPECT_EQ(submit_at(30), 1U);
    deliver();
    EXPECT_EQ(node(2).responses.size(), next);
}

TEST_F(RelayTest, handed_off_transactions_are_settled) {
    node(2).accept(accepted(1));
    shared.in_flight.clear();
    ASSERT_EQ(node(2).relay->unsettled().size(), 1U);
    node(2).relay->settle(std::vector{accepted(1).hash});
    EXPECT_EQ(node(2).responses, Responses{""});
    EXPECT_EQ(node(2).relay->unsettled().size(), 0U);
    pass_ms(5'000);
    EXPECT_TRUE(shared.in_flight.empty());
}

TEST_F(RelayTest, sends_hints_with_a_batch_to_a_leader_that_accepts_them) {
    const crypto::RecoveryHint hint{.key = {{1, 2}}, .r_y = {{3}}};
    uint8_t next = 0;
    const auto sent = [&](NodeId from, size_t count) {
        deliver();
        pass_ms(100);
        for (size_t i = 0; i < count; ++i) {
            EncodedTransaction tx = accepted(++next);
            tx.hint = hint;
            node(from).pool.insert(tx.hash);
            node(from).relay->accept(tx, false, [](const auto&) {});
        }
        node(from).relay->run();
        return decode_keep(shared.in_flight.at(0).frame)->transactions.at(count - 1).hint;
    };
    EXPECT_FALSE(sent(2, 3)) << "an earlier release would not read the frame";
    shared.hint_takers = {1, 2, 3};
    EXPECT_EQ(sent(2, 3), hint);
    EXPECT_FALSE(sent(2, 1));
    EXPECT_FALSE(sent(1, 3)) << "a follower only keeps them";
}

TEST(RelayFrames, hints_round_trip_and_truncated_ones_are_rejected) {
    const HintsFrame hints{
        .block_hash = {{7}},
        .hints = {std::nullopt, crypto::RecoveryHint{{{1, 2}}, {{3}}}, std::nullopt}};
    const Bytes frame = encode_hints(hints);
    EXPECT_EQ(decode_hints(frame), hints);
    for (size_t size = 0; size < frame.size(); ++size) {
        EXPECT_FALSE(decode_hints(BytesView(frame).first(size)));
    }
}

TEST(RelayFrames, round_trip_and_truncated_ones_are_rejected) {
    const std::vector transactions{accepted(1), accepted(2, 300)};
    const Bytes keep = encode_keep(77, transactions);
    const auto decoded = decode_keep(keep);
    ASSERT_TRUE(decoded);
    EXPECT_EQ(decoded->number, 77U);
    ASSERT_EQ(decoded->transactions.size(), 2U);
    EXPECT_EQ(*decoded->transactions[1].encoded, *transactions[1].encoded);
    EXPECT_EQ(decoded->transactions[1].hash, transactions[1].hash);
    EXPECT_EQ(decoded->transactions[1].accepted_ms, 5U);
    const Bytes kept = encode_kept(std::vector<uint64_t>{1, 1000});
    EXPECT_EQ(decode_kept(kept), (std::vector<uint64_t>{1, 1000}));
    for (size_t size = 0; size < keep.size(); ++size) {
        EXPECT_FALSE(decode_keep(BytesView(keep).first(size)));
    }
    for (size_t size = 0; size < kept.size(); ++size) {
        EXPECT_FALSE(decode_kept(BytesView(kept).first(size)));
    }
}

}  // namespace
}  // namespace otento::consensus
