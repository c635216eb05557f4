// The figures that a node reports about attestation.
#pragma once

#include <cstdint>

namespace otento::attestor {

struct Status {
    uint64_t tree_size = 0;         ///< See BlockTree::ready_size().
    uint64_t checkpoint_size = 0;   ///< The size of the published checkpoint; 0 if there is none.
    uint64_t checkpoint_age_s = 0;  ///< The time since that note first arrived.
    uint64_t cosignatures = 0;
    uint64_t mismatches = 0;  ///< Published checkpoints whose root differed from this chain's.
};

}  // namespace otento::attestor
