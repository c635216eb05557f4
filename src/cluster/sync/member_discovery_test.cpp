#include <cluster/sync/member_discovery.hpp>

#include <cluster/sync/join_file.hpp>
#include <cluster/sync/member_directory.hpp>

#include <gtest/gtest.h>

namespace otento::sync {
namespace {

/// Node 1 last saw the members 1, 2 and 3. Node `n` has the key n…n and the ports n.
class DiscoveryTest : public ::testing::Test {
  protected:
    DiscoveryTest() {
        own.self = 1;
        own.configuration = voters({1, 2, 3});
    }

    static p2p::NodeKey key(uint8_t n) {
        p2p::NodeKey out;
        out.bytes.fill(n);
        return out;
    }
    static raft::Configuration voters(const std::vector<uint8_t>& ids) {
        raft::Configuration out;
        for (const uint8_t n : ids) {
            out.members.push_back({.id = n,
                                   .voter = true,
                                   .address = consensus::encode_member({.raft_id = n,
                                                                        .node_key = key(n),
                                                                        .host = "old",
                                                                        .p2p_port = n,
                                                                        .raft_port = n})});
        }
        return out;
    }
    /// Returns the view of node `n`, which listens on host "new" and counts node 1 as a member.
    static PeerView view_of(uint8_t n, const std::vector<uint8_t>& members, bool named) {
        PeerView out{.address = {.host = "new", .p2p_port = 100},
                     .node_key = key(n),
                     .named = named,
                     .response = {}};
        out.response.raft_id = 1;
        out.response.configuration = raft::encode_configuration(voters(members));
        out.response.raft_port = 200;
        return out;
    }
    Discovery evaluate(const PeerView& view) const {
        return evaluate_views({view}, endpoints_of(own.configuration, own.self), own);
    }
    /// Returns the peers that the network gets after the discovery.
    std::vector<p2p::Endpoint> peers_after(const PeerView& view) const {
        MemberDirectory directory({});
        directory.set_discovered(evaluate(view).members);
        return *directory.follow(own, 0);
    }

    ordering::Status own;
};

TEST_F(DiscoveryTest, a_known_member_introduces_a_member_that_joined_later) {
    const auto peers = peers_after(view_of(2, {1, 2, 3, 4}, false));
    ASSERT_EQ(peers.size(), 4U);
    EXPECT_EQ(peers[3].node_key, key(4));
}

TEST_F(DiscoveryTest, an_unknown_node_counts_only_if_the_operator_names_it) {
    EXPECT_TRUE(evaluate(view_of(5, {1, 4, 5}, false)).members.empty());
    EXPECT_EQ(evaluate(view_of(5, {1, 4, 5}, true)).members.size(), 2U);
}

TEST_F(DiscoveryTest, a_moved_member_gets_the_address_at_which_it_responded) {
    const auto peers = peers_after(view_of(2, {1, 2, 3}, true));
    EXPECT_EQ(peers[1].others, (std::vector<p2p::PeerAddress>{{"new", 100, 200}}));
    EXPECT_TRUE(peers[2].others.empty());
}

TEST_F(DiscoveryTest, a_view_does_not_bring_back_a_member_that_the_log_has_removed) {
    own.configuration = voters({1, 2});
    own.configuration.removed = {3};
    EXPECT_EQ(peers_after(view_of(2, {1, 2, 3}, true)).size(), 2U);
}

TEST_F(DiscoveryTest, a_member_that_rejoined_is_known_by_its_new_id_only) {
    MemberDirectory directory({});
    directory.set_discovered({{.raft_id = 4, .node_key = key(2), .host = "h"}});
    const auto peers = *directory.follow(own, 0);
    ASSERT_EQ(std::ranges::count(peers, key(2), &p2p::Endpoint::node_key), 1);
    EXPECT_EQ(peers.back().raft_id, 4U);
}

TEST_F(DiscoveryTest, only_a_later_generation_from_a_trusted_node_supersedes_the_log) {
    own.configuration.epoch = 5;
    const auto verdict = [this](uint64_t generation, bool named) {
        PeerView view = view_of(9, {}, named);
        view.response.raft_id = 0;
        view.response.epoch = generation;
        return evaluate(view).later_generation;
    };
    EXPECT_EQ(verdict(6, true), 6U);
    EXPECT_EQ(verdict(6, false), 0U);
    EXPECT_EQ(verdict(5, true), 0U);
    EXPECT_EQ(verdict(4, true), 0U);
}

TEST_F(DiscoveryTest, machines_of_an_earlier_generation_are_ignored) {
    own.configuration.epoch = 5;
    EXPECT_TRUE(evaluate(view_of(2, {1, 2, 3, 4}, true)).members.empty());
}

}  // namespace
}  // namespace otento::sync
