#include <cluster/sync/founding.hpp>
#include <cluster/sync/testing/founding_world.hpp>

#include <gtest/gtest.h>

namespace otento::sync {
namespace {

using testing::FoundingWorld;

config::Enode node(uint8_t number) {
    config::Enode out;
    out.node_id.bytes[0] = number;
    out.host = fmt::format("node{}", number);
    out.tcp_port = 1;
    out.discport = 0;
    out.raft_port = 2;
    return out;
}

/// Runs one round in which the first node sends its request to all others, and returns the verdict.
Verdict round(Founding& asker, const std::vector<Founding*>& others) {
    const FoundRequest question = asker.begin();
    std::vector<std::string> places;
    for (Founding* other : others) {
        const FoundResponse response = other->answer(question, question.self.host);
        places.push_back(place_of(response.self));
        asker.hear(places.back(), response);
    }
    return asker.decide(places);
}

std::string reason(const Verdict& verdict) {
    const auto* waits = std::get_if<KeepWaiting>(&verdict);
    return waits == nullptr ? "" : waits->reason;
}

TEST(Founding, needs_as_many_as_are_expected) {
    Founding a(node(1), 3);
    Founding b(node(2), 3);
    Founding c(node(3), 3);
    EXPECT_EQ(reason(round(a, {&b})), "2 of 3 nodes are here");
    const Verdict verdict = round(c, {&a, &b});
    ASSERT_TRUE(std::holds_alternative<Founded>(verdict));
    EXPECT_EQ(std::get<Founded>(verdict).founders, (InitialMembers{node(1), node(2), node(3)}));
    EXPECT_TRUE(b.answer(c.written(), "node3").founders.empty());
    EXPECT_EQ(b.take_told().size(), 3u);
}

TEST(Founding, one_alone_needs_nobody) {
    Founding alone(node(1), 1);
    EXPECT_TRUE(std::holds_alternative<Founded>(round(alone, {})));
}

TEST(Founding, a_node_with_two_names_is_one) {
    Founding a(node(1), 2);
    Founding b(node(2), 2);
    const FoundRequest question = a.begin();
    for (const char* name : {"node2:1", "10.0.0.2:1"}) {
        a.hear(name, b.answer(question, "node1"));
    }
    const Verdict verdict = a.decide({"node2:1", "10.0.0.2:1"});
    ASSERT_TRUE(std::holds_alternative<Founded>(verdict)) << reason(verdict);
    EXPECT_EQ(std::get<Founded>(verdict).founders.size(), 2u);
    Founding alone(node(3), 3);
    const FoundRequest again = alone.begin();
    for (const char* name : {"node2:1", "10.0.0.2:1"}) {
        alone.hear(name, Founding(node(2), 3).answer(again, "node3"));
    }
    EXPECT_EQ(reason(alone.decide({"node2:1", "10.0.0.2:1"})), "2 of 3 nodes are here");
}

TEST(Founding, says_who_disagrees_and_who_is_missing) {
    Founding a(node(1), 3);
    Founding b(node(2), 5);
    EXPECT_NE(reason(round(a, {&b})).find("--bootstrap-expect 5, this node with 3"),
              std::string::npos);
    static_cast<void>(a.begin());
    EXPECT_NE(reason(a.decide({"node7:1"})).find("nothing came from node7:1"), std::string::npos);
}

TEST(Founding, who_comes_late_is_told_of_the_ledger) {
    Founding a(node(1), 1);
    Founding late(node(2), 1);
    ASSERT_TRUE(std::holds_alternative<Founded>(round(a, {})));
    EXPECT_NE(reason(round(late, {&a})), "") << "not written yet";
    static_cast<void>(a.written());
    EXPECT_TRUE(std::holds_alternative<LedgerExists>(round(late, {&a})));
}

TEST(Founding, founders_of_a_round_that_was_given_up_are_not_believed) {
    Founding a(node(1), 2);
    Founding b(node(2), 2);
    Founding c(node(3), 2);
    ASSERT_TRUE(std::holds_alternative<Founded>(round(a, {&b})));
    // The greater key makes this ballot the later one.
    static_cast<void>(b.answer(c.begin(), "node3"));
    static_cast<void>(b.answer(a.written(), "node1"));
    EXPECT_TRUE(b.take_told().empty());
}

TEST(Founding, nodes_that_only_others_know_are_asked_first) {
    Founding a(node(1), 2);
    Founding b(node(2), 2);
    Founding c(node(3), 2);
    static_cast<void>(b.answer(c.begin(), "node3"));
    EXPECT_NE(reason(round(a, {&b})).find("node3:1"), std::string::npos);
    EXPECT_EQ(a.places(), std::vector<std::string>{"node3:1"});
}

TEST(Founding, never_makes_two_ledgers) {
    for (uint64_t seed = 0; seed < 4'000; ++seed) {
        const uint64_t expect = 1 + 2 * (seed % 3);
        FoundingWorld world(seed, expect + seed % 2, expect);
        ASSERT_EQ(world.run(400), "") << "seed " << seed;
        ASSERT_EQ(world.heal(100'000), "") << "seed " << seed;
    }
}

}  // namespace
}  // namespace otento::sync
