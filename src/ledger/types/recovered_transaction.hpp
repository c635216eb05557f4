// A transaction on its way from a client into a block. It is decoded once, where it enters the
// node; from there on everybody shares the one object and writes the bytes it came in.
#pragma once

#include <ledger/types/transaction.hpp>

#include <memory>

namespace otento::types {

/// What members send each other and journals keep. Not decoded, as that costs the recovery of a
/// signature, and most copies that a node holds for others are only ever held.
struct EncodedTransaction {
    std::shared_ptr<const Bytes> encoded;  ///< Canonical form.
    Hash hash;
    uint64_t accepted_ms = 0;  ///< Unix time at which a client brought it; 0: not known.
    crypto::MaybeHint hint{};  ///< A member's word until it is recovered; in no journal.
};

/// Its sender is known, and it has passed the rules that need no state.
struct RecoveredTransaction : EncodedTransaction {
    Transaction tx;
    Address sender;
};
/// Shared by the pool, blocks under construction and readers.
using RecoveredPtr = std::shared_ptr<const RecoveredTransaction>;

}  // namespace otento::types
