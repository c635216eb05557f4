// What the raft log on this disk can do for a chain that is lost: make it again, or name the
// members that have it. Reads only, also beside the replica that writes the log.
#pragma once

#include <cluster/p2p/network.hpp>
#include <cluster/raft/raft.hpp>
#include <cluster/storage/disk.hpp>

#include <optional>
#include <string>
#include <vector>

namespace otento::sync {

struct LogReach {
    raft::Index first_index = 1;  ///< Of what can be applied again.
    raft::Index last_index = 0;
    /// The first block in it follows the genesis block, and nothing is missing before: applied to
    /// an empty chain, the log makes the whole chain.
    bool makes_chain = false;
    bool has_blocks = false;
    std::vector<p2p::Endpoint> others{};  ///< Members beside this node, as of its newest entries.
};

/// Empty: no replica was ever started there, or what it must never forget is lost, too.
[[nodiscard]] std::optional<LogReach> inspect_log(storage::Disk& disk,
                                                  const std::string& directory);
/// True if a state with the entries up to `applied_index` is too old for the log there.
[[nodiscard]] bool is_behind_log(storage::Disk& disk, const std::string& directory,
                                 raft::Index applied_index);

}  // namespace otento::sync
