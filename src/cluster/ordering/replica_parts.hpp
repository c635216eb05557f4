// What Replica::load gathers and the constructor takes over.
#pragma once

#include <cluster/ordering/replica.hpp>

namespace otento::ordering {

struct Replica::Parts {
    ReplicaOptions options;
    storage::HardStateStore hard_state;
    storage::SegmentLog log;
    storage::Provenance provenance;
    raft::Raft raft;
    uint64_t now_ms;
};

}  // namespace otento::ordering
