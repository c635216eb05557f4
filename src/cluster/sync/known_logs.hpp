// Tracks the log instance ID of each member. Every Raft log gets a random ID when it is created. A
// member that connects with a different ID has lost its log, or its key is used twice, and it must
// not vote.
#pragma once

#include <common/base/result.hpp>

#include <cstdint>
#include <map>
#include <string>

namespace otento::sync {

/// Returns the instance ID of the Raft log in `directory`. Creates and stores a random one if there
/// is none.
[[nodiscard]] Result<uint64_t, std::string> load_or_create_log_instance_id(
    const std::string& directory);

/// The log instance IDs of this node's peers. The file is stored in this node's Raft log directory
/// and is lost with it; otherwise a cluster whose logs were all erased could not form again. Not
/// thread-safe.
class KnownLogs {
  public:
    [[nodiscard]] static Result<KnownLogs, std::string> open(std::string path);

    /// Returns true if the member is new or presents the same log instance ID as before. A new
    /// member's ID is stored before the call returns, unless the disk is full.
    [[nodiscard]] bool admit(uint64_t raft_id, uint64_t instance_id);

  private:
    explicit KnownLogs(std::string path) : path_(std::move(path)) {}

    std::string path_;
    std::map<uint64_t, uint64_t> instance_ids_;
};

}  // namespace otento::sync
