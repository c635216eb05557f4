// The log position that a snapshot of the replicated state covers. The state itself is stored in
// the chain database and is transferred outside Raft, by the sync module.
#pragma once

#include <cluster/raft/raft.hpp>

namespace otento::ordering {

/// Describes a snapshot that includes all log entries up to `index`.
struct SnapshotMeta {
    raft::Index index = 0;
    raft::Term term = 0;
    /// The cluster membership that was in force at the snapshot's last log entry, `index`.
    raft::Configuration configuration;
    friend bool operator==(const SnapshotMeta&, const SnapshotMeta&) = default;
};

}  // namespace otento::ordering
