// The file `geth/joined`. It stores the cluster's response to a joining node until the node's Raft
// log has newer information.
#pragma once

#include <cluster/consensus/member.hpp>
#include <cluster/ordering/snapshot_meta.hpp>
#include <cluster/p2p/network.hpp>
#include <cluster/raft/raft.hpp>
#include <common/base/result.hpp>

#include <optional>
#include <string>
#include <vector>

namespace otento::sync {

struct Joined {
    uint64_t raft_id = 0;
    /// The cluster membership at the time when a member responded to this node's join request. It
    /// may not have been committed yet.
    raft::Configuration configuration{};
    consensus::MemberKeys member_keys{};
    /// The log position of the state that the node fetched or kept. Index 0 means that there is no
    /// such state and the entire log is replayed.
    ordering::SnapshotMeta base{};
};

/// Writes `joined` to the file at `path`. The file is durable when the function returns.
[[nodiscard]] Result<void, std::string> write_joined(const std::string& path, const Joined& joined);
/// Reads the join file at `path`. Returns nothing if the file does not exist.
[[nodiscard]] Result<std::optional<Joined>, std::string> read_joined(const std::string& path);

/// Returns the network endpoints of all members except the one with Raft ID `self`.
[[nodiscard]] std::vector<p2p::Endpoint> endpoints_of(const raft::Configuration& configuration,
                                                      uint64_t self);

}  // namespace otento::sync
