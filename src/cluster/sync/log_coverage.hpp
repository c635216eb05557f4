// Inspects the Raft log after the chain database was lost, to find out whether the log can rebuild
// the chain and which members could supply it. It only reads, so it may run while the replica
// writes the log.
#pragma once

#include <cluster/p2p/network.hpp>
#include <cluster/raft/raft.hpp>
#include <common/disk/disk.hpp>

#include <optional>
#include <string>
#include <vector>

namespace otento::sync {

/// Which part of the chain a Raft log can rebuild.
struct LogCoverage {
    raft::Index first_index = 1;  ///< The first log entry that can be replayed.
    raft::Index last_index = 0;
    /// True if the log is complete and its first block follows the genesis block, so that replaying
    /// it on an empty chain rebuilds the entire chain.
    bool rebuilds_chain = false;
    bool has_blocks = false;
    /// The other members, according to the newest configuration in the log.
    std::vector<p2p::Endpoint> others{};
};

/// Inspects the Raft log in `directory`. Returns nothing if no replica has run there, or if its
/// identity, hard state or log cannot be read.
[[nodiscard]] std::optional<LogCoverage> inspect_log(disk::Disk& disk,
                                                     const std::string& directory);
/// Returns true if the log in `directory` no longer has the entry after `applied_index`, so that a
/// state at that index cannot catch up from it.
[[nodiscard]] bool is_behind_log(disk::Disk& disk, const std::string& directory,
                                 raft::Index applied_index);

}  // namespace otento::sync
