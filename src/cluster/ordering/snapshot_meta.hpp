// A snapshot of the replicated state is a name here: what it stands for. The state itself stays
// with the ledger, and travels between members by ways of its own.
#pragma once

#include <cluster/raft/raft.hpp>

namespace otento::ordering {

/// All entries up to `index`.
struct SnapshotMeta {
    raft::Index index = 0;
    raft::Term term = 0;
    raft::Configuration configuration;  ///< In force at `index`.
    friend bool operator==(const SnapshotMeta&, const SnapshotMeta&) = default;
};

}  // namespace otento::ordering
