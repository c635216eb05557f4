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
    void ask(uint64_t deadline_ms = 1000, uint64_t now_ms = 0) {
        service.ask(deadline_ms, [this](bool fresh) { heard += fresh ? 'y' : 'n'; }, now_ms);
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
        answers.emplace_back(to, std::move(frame));
    }

    const uint64_t self;
    ordering::Leadership leadership_;
    ReadService service{*this, self * 1000};
    std::vector<uint64_t> reads;
    std::vector<std::pair<uint64_t, Bytes>> requests;
    std::vector<std::pair<uint64_t, Bytes>> answers;
    std::string heard;  ///< One character per completed read: y if it was fresh, n if not.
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
            for (auto& [to, frame] : std::exchange(from.answers, {})) {
                nodes.at(to - 1).service.on_answer(from.self, frame, now_ms);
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

TEST_F(ReadServiceTest, the_leader_answers_when_it_is_confirmed_and_has_applied) {
    leader.service.on_applied(6);
    leader.ask();
    EXPECT_EQ(leader.heard, "");
    confirm(leader, 7);
    EXPECT_EQ(leader.heard, "") << "entry 7 is committed and not applied";
    leader.service.on_applied(7);
    EXPECT_EQ(leader.heard, "y");
}

TEST_F(ReadServiceTest, a_follower_asks_the_leader_once_for_all_who_wait) {
    follower.service.on_applied(7);
    follower.ask();
    follower.ask();  // This read is too late for the first request.
    follower.ask();
    ASSERT_EQ(follower.requests.size(), 1U);
    carry();
    confirm(leader, 7);
    carry();
    EXPECT_EQ(follower.heard, "y");
    follower.service.run(1);
    ASSERT_EQ(follower.requests.size(), 1U);
    carry();
    confirm(leader, 7);
    carry();
    EXPECT_EQ(follower.heard, "yyy");
    EXPECT_EQ(follower.service.next_deadline_ms(), UINT64_MAX);
}

TEST_F(ReadServiceTest, a_deposed_leader_confirms_nothing) {
    follower.ask();
    carry();
    confirm(leader, 7, false);
    carry();
    EXPECT_EQ(follower.heard, "");
    follower.follow(3);
    nodes[2].follow(3);
    follower.service.run(20);
    ASSERT_EQ(follower.requests.size(), 1U);
    EXPECT_EQ(follower.requests.front().first, 3U);
    carry();
    confirm(nodes[2], 9);
    carry();
    follower.service.on_applied(9);
    EXPECT_EQ(follower.heard, "y");
}

TEST_F(ReadServiceTest, a_lost_question_is_asked_again_and_its_late_answer_ignored) {
    follower.ask();
    const auto lost = std::exchange(follower.requests, {});
    follower.service.run(ReadService::RESEND_MS);
    ASSERT_EQ(follower.requests.size(), 1U);
    leader.service.on_request(2, lost.front().second);
    confirm(leader, 1);
    carry();  // Delivers the first response and the second request.
    EXPECT_EQ(follower.heard, "");
    confirm(leader, 0);
    carry();
    EXPECT_EQ(follower.heard, "y");
}

TEST_F(ReadServiceTest, nobody_waits_for_ever) {
    follower.follow(0);
    follower.ask(500);
    EXPECT_LE(follower.service.next_deadline_ms(), 500U);
    follower.service.run(499);
    EXPECT_EQ(follower.heard, "");
    follower.service.run(500);
    EXPECT_EQ(follower.heard, "n");
    follower.ask(2000, 1000);
    follower.service.stop();
    EXPECT_EQ(follower.heard, "nn");
}

TEST_F(ReadServiceTest, foreign_bytes_are_dropped) {
    follower.ask();
    for (const Bytes& frame : {Bytes{}, Bytes{0xc0}, Bytes{0xc1}, Bytes{0xc4, 1, 1, 1, 1, 9}}) {
        leader.service.on_request(2, frame);
        follower.service.on_answer(1, frame, 0);
    }
    EXPECT_TRUE(leader.reads.empty());
    EXPECT_EQ(follower.heard, "");
}

}  // namespace
}  // namespace otento::consensus
