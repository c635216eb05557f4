// Determines this node's Raft ID and first contacts. The Raft log takes precedence over the
// operator's files and flags. A node is identified by its key, not by its position in a list.
#pragma once

#include <cluster/consensus/member.hpp>
#include <cluster/ordering/snapshot_meta.hpp>
#include <cluster/p2p/network.hpp>
#include <cluster/raft/raft.hpp>
#include <common/disk/disk.hpp>
#include <ledger/config/datadir.hpp>
#include <ledger/config/options.hpp>

#include <optional>
#include <vector>

namespace otento::sync {

struct MemberIdentity {
    uint64_t raft_id = 0;  ///< This node's Raft ID; 0 if it must be requested from the cluster.
    /// True if this node's Raft ID was read from its Raft log. The operator's files and flags were
    /// then only checked against that ID.
    bool remembered = false;
    /// The initial membership if this node starts a new cluster; otherwise empty.
    raft::Configuration bootstrap;
    /// The peers to contact while this node's log lists no members: those from the join response,
    /// or else those in static-nodes.json.
    std::vector<p2p::Endpoint> contacts;
    /// The other nodes in static-nodes.json, with their positions as IDs. Once the log lists the
    /// members, these only serve as alternative addresses.
    std::vector<p2p::Endpoint> listed;
    /// The keys of all current and former members, as reported when this node joined.
    consensus::MemberKeys member_keys;
    /// The log position of the state with which this node joined; empty if it joined without one.
    std::optional<ordering::SnapshotMeta> fetched;
    /// True if ordering has just moved from etcd to Raft, so that the first election needs all
    /// members (ordering::ReplicaOptions::moved).
    bool moved = false;
};

/// Determines this node's identity from its Raft log, join file, static-nodes.json and flags.
/// Returns an error for the operator if they contradict each other.
/// @param log_directory  The Raft log's directory, which need not exist.
[[nodiscard]] Result<MemberIdentity, std::string> find_member_identity(
    const config::NodeOptions& options, const config::Datadir& datadir, disk::Disk& disk,
    const std::string& log_directory, const p2p::NodeKey& own_key);

}  // namespace otento::sync
