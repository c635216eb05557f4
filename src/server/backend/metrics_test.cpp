// Tests the metrics that a node reports as leader, as follower and while joining.
#include <server/backend/metrics.hpp>

#include <gtest/gtest.h>

#include <map>
#include <sstream>

namespace otento::backend {
namespace {

/// Parses the metrics into a map from each name, with its labels, to its value.
std::map<std::string, std::string> scrape(const Readings& readings) {
    std::istringstream text(metrics_text(readings));
    std::map<std::string, std::string> out;
    for (std::string line; std::getline(text, line);) {
        if (!line.starts_with('#')) {
            const size_t end = line.rfind(' ');
            EXPECT_TRUE(out.emplace(line.substr(0, end), line.substr(end + 1)).second) << line;
        }
    }
    return out;
}

std::string sample(const Readings& readings, const std::string& name) {
    const auto all = scrape(readings);
    const auto found = all.find(name);
    return found == all.end() ? "absent" : found->second;
}

std::string of_peer(const Readings& readings, const std::string& name, int peer) {
    return sample(readings, name + "{peer=\"" + std::to_string(peer) + "\"}");
}

/// Returns the readings of member 1 of three, which is connected to both others.
Readings member() {
    Readings out;
    out.orderer.self = 1;
    out.orderer.last_index = 500;
    for (uint64_t id = 1; id <= 3; ++id) {
        out.orderer.configuration.members.push_back({.id = id, .voter = true, .address = {}});
        if (id != 1) {
            out.peers.push_back({.raft_id = id, .raft_connected = true});
        }
    }
    return out;
}

Readings follower() {
    Readings out = member();
    out.orderer.leadership = {.role = raft::Role::follower, .term = 3, .leader = 2};
    return out;
}

/// Returns the readings of a leader. Member 2 is in sync, and member 3 is unresponsive and behind.
Readings leader() {
    Readings out = member();
    out.orderer.leadership = {.role = raft::Role::leader, .term = 2, .leader = 1};
    out.orderer.progress = {{.id = 2, .match_index = 500, .recently_active = true},
                            {.id = 3, .match_index = 420, .recently_active = false}};
    return out;
}

TEST(Metrics, the_leader_reports_each_members_lag) {
    const Readings now = leader();
    EXPECT_EQ(sample(now, "otento_raft_is_leader"), "1");
    EXPECT_EQ(of_peer(now, "otento_raft_peer_lag_entries", 2), "0");
    EXPECT_EQ(of_peer(now, "otento_raft_peer_active", 2), "1");
    EXPECT_EQ(of_peer(now, "otento_raft_peer_lag_entries", 3), "80");
    EXPECT_EQ(of_peer(now, "otento_raft_peer_active", 3), "0");
    EXPECT_EQ(of_peer(now, "otento_raft_peer_active", 1), "absent") << "that is this node";
}

TEST(Metrics, a_former_leader_reports_no_stale_lag) {
    (void)metrics_text(leader());
    Readings now = follower();
    EXPECT_EQ(of_peer(now, "otento_raft_peer_lag_entries", 3), "0");
    EXPECT_EQ(of_peer(now, "otento_raft_peer_active", 3), "1") << "it is connected again";
    now.peers[1].raft_connected = false;
    EXPECT_EQ(of_peer(now, "otento_raft_peer_active", 3), "0");
    EXPECT_EQ(of_peer(now, "otento_peer_connected", 3), "0");
}

TEST(Metrics, every_role_has_the_same_names) {
    const auto names = [](const Readings& readings) {
        std::vector<std::string> out;
        for (const auto& [name, value] : scrape(readings)) {
            out.push_back(name);
        }
        return out;
    };
    EXPECT_EQ(names(leader()), names(follower()));
}

TEST(Metrics, removed_members_have_no_samples) {
    Readings now = leader();
    now.orderer.configuration.members.pop_back();
    now.peers.pop_back();
    for (const char* name : {"otento_raft_peer_lag_entries", "otento_raft_peer_active",
                             "otento_peer_connected", "otento_peer_frames_dropped_total"}) {
        EXPECT_EQ(of_peer(now, name, 3), "absent") << name;
        EXPECT_NE(of_peer(now, name, 2), "absent") << name;
    }
}

TEST(Metrics, a_node_that_joins_has_a_chain_and_no_leader) {
    Readings joining;
    joining.ledger.head = 7;
    EXPECT_EQ(sample(joining, "otento_head_block"), "7");
    EXPECT_EQ(sample(joining, "otento_ready"), "0");
    EXPECT_EQ(sample(joining, "otento_raft_leader_id"), "0");
    EXPECT_EQ(sample(joining, "otento_raft_is_leader"), "0");
    EXPECT_NE(sample(joining, "process_resident_memory_bytes"), "0");
}

TEST(Metrics, leader_ineligibility_has_a_standard_name_and_an_alias) {
    Readings now = leader();
    now.orderer.unfit = "clock";
    for (const std::string name : {"otento_leader_ineligible", "otento_unfit"}) {
        EXPECT_EQ(sample(now, name + "{reason=\"clock\"}"), "1") << name;
        EXPECT_EQ(sample(now, name + "{reason=\"disk\"}"), "0") << name;
    }
}

TEST(Metrics, totals_are_counters) {
    const std::string text = metrics_text(leader());
    EXPECT_NE(text.find("# TYPE otento_blocks_minted_total counter\n"), std::string::npos);
    EXPECT_NE(text.find("# TYPE otento_head_block gauge\n"), std::string::npos);
}

}  // namespace
}  // namespace otento::backend
