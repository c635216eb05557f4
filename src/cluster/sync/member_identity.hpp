// Who this node is in the cluster: what its raft log knows, else what the operator's files and
// flags say. The node key decides, never an order of lines.
#pragma once

#include <cluster/consensus/member.hpp>
#include <cluster/ordering/snapshot_meta.hpp>
#include <cluster/p2p/network.hpp>
#include <cluster/raft/raft.hpp>
#include <cluster/storage/disk.hpp>
#include <ledger/config/datadir.hpp>
#include <ledger/config/options.hpp>

#include <optional>
#include <vector>

namespace otento::sync {

struct MemberIdentity {
    uint64_t raft_id = 0;     ///< 0: not known, the cluster has to be asked.
    bool remembered = false;  ///< The raft log knew it; all else was only checked against it.
    /// Of a cluster that starts for the first time, else empty.
    raft::Configuration bootstrap;
    /// Whom to reach as long as the own log names nobody: those the cluster named when we joined,
    /// else those of static-nodes.json.
    std::vector<p2p::Endpoint> contacts;
    /// What static-nodes.json says, ids by position: where else a member may be found. Its order
    /// and who is missing in it mean nothing once the log knows better.
    std::vector<p2p::Endpoint> listed;
    /// Keys of the members of before, as told when we joined.
    consensus::MemberKeys founders;
    /// Where the log of a node that joined with a state begins.
    std::optional<ordering::SnapshotMeta> fetched;
    bool moved = false;  ///< See ordering::ReplicaOptions.
};

/// @param log_directory  Of the raft log; may be absent.
/// @return  One sentence for the operator if files, flags and log contradict each other.
[[nodiscard]] Result<MemberIdentity, std::string> find_member_identity(
    const config::NodeOptions& options, const config::Datadir& datadir, storage::Disk& disk,
    const std::string& log_directory, const p2p::NodeKey& own_key);

}  // namespace otento::sync
