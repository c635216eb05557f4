// Tests the read services of three nodes. The test delivers each frame explicitly.
#include <cluster/consensus/read_service.hpp>

#include <gtest/gtest.h>

#include <array>

namespace otento::consensus {
namespace {

class ReadingNode final : public ReadPort {
  public:
    explicit ReadingNode(uint64_t id) : self(id) { follow(1); }

    void follow(uint64_t leader) {
        leadership_ = {.role = leader == self ? raft::Role::leader : raft::Role::follower,
                       .term = 1,
                       .leader = leader};
    }
    void await_fresh(uint64_t deadline_ms = 1000, uint64_t now_ms = 0) {
        service.await_fresh(
            deadline_ms, [this](bool fresh) { results += fresh ? 'y' : 'n'; }, now_ms);
        service.run(now_ms);
    }

    [[nodiscard]] const ordering::Leadership& leadership() const override { return leadership_; }
    [[nodiscard]] bool read_index(uint64_t id) override {
        if (leadership_.role == raft::Role::leader) {
            reads.push_back(id);
        }
        return leadership_.role == raft::Role::leader;
    }
    void send_read_request(uint64_t to, Bytes frame) override {
        requests.emplace_back(to, std::move(frame));
    }
    void send_read_response(uint64_t to, Bytes frame) override {
        responses.emplace_back(to, std::move(frame));
    }

    const uint64_t self;
    ordering::Leadership leadership_;
    ReadService service{*this, self * 1000};
    std::vector<uint64_t> reads;
    std::vector<std::pair<uint64_t, Bytes>> requests;
    std::vector<std::pair<uint64_t, Bytes>> responses;
    std::string results;  ///< One character per completed read: y if it was fresh, n if not.
};

class ReadServiceTest : public ::testing::Test {
  protected:
    std::array<ReadingNode, 3> nodes{ReadingNode(1), ReadingNode(2), ReadingNode(3)};
    ReadingNode& leader = nodes[0];
    ReadingNode& follower = nodes[1];

    void carry(uint64_t now_ms = 0) {
        for (ReadingNode& from : nodes) {
            for (auto& [to, frame] : std::exchange(from.requests, {})) {
                nodes.at(to - 1).service.on_request(from.self, frame);
            }
        }
        for (ReadingNode& from : nodes) {
            for (auto& [to, frame] : std::exchange(from.responses, {})) {
                nodes.at(to - 1).service.on_response(from.self, frame, now_ms);
            }
        }
    }
    /// Delivers Raft's result after a majority has confirmed the leader, or deposed it if `ok` is
    /// false.
    void confirm(ReadingNode& node, ordering::Index index, bool ok = true) {
        std::vector<raft::ReadState> states;
        for (const uint64_t id : std::exchange(node.reads, {})) {
            states.push_back({.id = id, .ok = ok, .index = index});
        }
        node.service.on_reads(states, 0);
    }
};

TEST_F(ReadServiceTest, the_leader_responds_once_confirmed_and_applied) {
    leader.service.on_applied(6);
    leader.await_fresh();
    EXPECT_EQ(leader.results, "");
    confirm(leader, 7);
    EXPECT_EQ(leader.results, "") << "entry 7 is committed and not applied";
    leader.service.on_applied(7);
    EXPECT_EQ(leader.results, "y");
}

TEST_F(ReadServiceTest, a_follower_sends_one_request_for_all_waiting_reads) {
    follower.service.on_applied(7);
    follower.await_fresh();
    follower.await_fresh();  // This read is too late for the first request.
    follower.await_fresh();
    ASSERT_EQ(follower.requests.size(), 1U);
    carry();
    confirm(leader, 7);
    carry();
    EXPECT_EQ(follower.results, "y");
    follower.service.run(1);
    ASSERT_EQ(follower.requests.size(), 1U);
    carry();
    confirm(leader, 7);
    carry();
    EXPECT_EQ(follower.results, "yyy");
    EXPECT_EQ(follower.service.next_deadline_ms(), UINT64_MAX);
}

TEST_F(ReadServiceTest, a_deposed_leader_confirms_nothing) {
    follower.await_fresh();
    carry();
    confirm(leader, 7, false);
    carry();
    EXPECT_EQ(follower.results, "");
    follower.follow(3);
    nodes[2].follow(3);
    follower.service.run(20);
    ASSERT_EQ(follower.requests.size(), 1U);
    EXPECT_EQ(follower.requests.front().first, 3U);
    carry();
    confirm(nodes[2], 9);
    carry();
    follower.service.on_applied(9);
    EXPECT_EQ(follower.results, "y");
}

TEST_F(ReadServiceTest, resends_a_lost_request_and_ignores_its_late_response) {
    follower.await_fresh();
    const auto lost = std::exchange(follower.requests, {});
    follower.service.run(ReadService::RESEND_MS);
    ASSERT_EQ(follower.requests.size(), 1U);
    leader.service.on_request(2, lost.front().second);
    confirm(leader, 1);
    carry();  // Delivers the first response and the second request.
    EXPECT_EQ(follower.results, "");
    confirm(leader, 0);
    carry();
    EXPECT_EQ(follower.results, "y");
}

TEST_F(ReadServiceTest, every_read_ends_at_its_deadline) {
    follower.follow(0);
    follower.await_fresh(500);
    EXPECT_LE(follower.service.next_deadline_ms(), 500U);
    follower.service.run(499);
    EXPECT_EQ(follower.results, "");
    follower.service.run(500);
    EXPECT_EQ(follower.results, "n");
    follower.await_fresh(2000, 1000);
    follower.service.stop();
    EXPECT_EQ(follower.results, "nn");
}

TEST_F(ReadServiceTest, malformed_frames_are_dropped) {
    follower.await_fresh();
    for (const Bytes& frame : {Bytes{}, Bytes{0xc0}, Bytes{0xc1}, Bytes{0xc4, 1, 1, 1, 1, 9}}) {
        leader.service.on_request(2, frame);
        follower.service.on_response(1, frame, 0);
    }
    EXPECT_TRUE(leader.reads.empty());
    EXPECT_EQ(follower.results, "");
}

}  // namespace
}  // namespace otento::consensus
