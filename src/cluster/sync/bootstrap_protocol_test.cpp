#include <cluster/sync/bootstrap_protocol.hpp>
#include <cluster/sync/testing/bootstrap_simulation.hpp>

#include <gtest/gtest.h>

namespace otento::sync {
namespace {

using testing::BootstrapSimulation;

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
Verdict round(BootstrapProtocol& requester, const std::vector<BootstrapProtocol*>& others) {
    const BootstrapRequest request = requester.begin();
    std::vector<std::string> addresses;
    for (BootstrapProtocol* other : others) {
        const BootstrapResponse response = other->handle_request(request, request.self.host);
        addresses.push_back(p2p_address_of(response.self));
        requester.record_response(addresses.back(), response);
    }
    return requester.decide(addresses);
}

std::string reason(const Verdict& verdict) {
    const auto* waits = std::get_if<KeepWaiting>(&verdict);
    return waits == nullptr ? "" : waits->reason;
}

TEST(BootstrapProtocol, needs_the_expected_number_of_nodes) {
    BootstrapProtocol a(node(1), 3);
    BootstrapProtocol b(node(2), 3);
    BootstrapProtocol c(node(3), 3);
    EXPECT_EQ(reason(round(a, {&b})),
              "2 of 3 expected nodes have been found; start the other nodes that "
              "--bootstrap-expect requires");
    const Verdict verdict = round(c, {&a, &b});
    ASSERT_TRUE(std::holds_alternative<Bootstrapped>(verdict));
    EXPECT_EQ(std::get<Bootstrapped>(verdict).initial_members,
              (InitialMembers{node(1), node(2), node(3)}));
    EXPECT_TRUE(b.handle_request(c.written(), "node3").initial_members.empty());
    EXPECT_EQ(b.take_announced().size(), 3u);
}

TEST(BootstrapProtocol, a_single_node_needs_no_peers) {
    BootstrapProtocol alone(node(1), 1);
    EXPECT_TRUE(std::holds_alternative<Bootstrapped>(round(alone, {})));
}

TEST(BootstrapProtocol, counts_a_node_with_two_addresses_once) {
    BootstrapProtocol a(node(1), 2);
    BootstrapProtocol b(node(2), 2);
    const BootstrapRequest request = a.begin();
    for (const char* name : {"node2:1", "10.0.0.2:1"}) {
        a.record_response(name, b.handle_request(request, "node1"));
    }
    const Verdict verdict = a.decide({"node2:1", "10.0.0.2:1"});
    ASSERT_TRUE(std::holds_alternative<Bootstrapped>(verdict)) << reason(verdict);
    EXPECT_EQ(std::get<Bootstrapped>(verdict).initial_members.size(), 2u);
    BootstrapProtocol alone(node(3), 3);
    const BootstrapRequest again = alone.begin();
    for (const char* name : {"node2:1", "10.0.0.2:1"}) {
        alone.record_response(name, BootstrapProtocol(node(2), 3).handle_request(again, "node3"));
    }
    EXPECT_EQ(reason(alone.decide({"node2:1", "10.0.0.2:1"})),
              "2 of 3 expected nodes have been found; start the other nodes that "
              "--bootstrap-expect requires");
}

TEST(BootstrapProtocol, reports_disagreeing_and_missing_nodes) {
    BootstrapProtocol a(node(1), 3);
    BootstrapProtocol b(node(2), 5);
    EXPECT_NE(reason(round(a, {&b})).find("--bootstrap-expect 5, this node with 3"),
              std::string::npos);
    static_cast<void>(a.begin());
    EXPECT_NE(reason(a.decide({"node7:1"})).find("no response from node7:1"), std::string::npos);
}

TEST(BootstrapProtocol, a_late_node_learns_of_the_cluster) {
    BootstrapProtocol a(node(1), 1);
    BootstrapProtocol late(node(2), 1);
    ASSERT_TRUE(std::holds_alternative<Bootstrapped>(round(a, {})));
    EXPECT_NE(reason(round(late, {&a})), "") << "not written yet";
    static_cast<void>(a.written());
    EXPECT_TRUE(std::holds_alternative<ClusterExists>(round(late, {&a})));
}

TEST(BootstrapProtocol, ignores_the_result_of_an_aborted_round) {
    BootstrapProtocol a(node(1), 2);
    BootstrapProtocol b(node(2), 2);
    BootstrapProtocol c(node(3), 2);
    ASSERT_TRUE(std::holds_alternative<Bootstrapped>(round(a, {&b})));
    // The greater key makes this ballot the later one.
    static_cast<void>(b.handle_request(c.begin(), "node3"));
    static_cast<void>(b.handle_request(a.written(), "node1"));
    EXPECT_TRUE(b.take_announced().empty());
}

TEST(BootstrapProtocol, waits_for_nodes_that_only_peers_know) {
    BootstrapProtocol a(node(1), 2);
    BootstrapProtocol b(node(2), 2);
    BootstrapProtocol c(node(3), 2);
    static_cast<void>(b.handle_request(c.begin(), "node3"));
    EXPECT_NE(reason(round(a, {&b})).find("node3:1"), std::string::npos);
    EXPECT_EQ(a.known_addresses(), std::vector<std::string>{"node3:1"});
}

TEST(BootstrapProtocol, never_creates_two_clusters) {
    for (uint64_t seed = 0; seed < 4'000; ++seed) {
        const uint64_t expect = 1 + 2 * (seed % 3);
        BootstrapSimulation world(seed, expect + seed % 2, expect);
        ASSERT_EQ(world.run(400), "") << "seed " << seed;
        ASSERT_EQ(world.heal(100'000), "") << "seed " << seed;
    }
}

}  // namespace
}  // namespace otento::sync
