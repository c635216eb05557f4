// The forms of a transaction on its way from a client into a block. It is decoded once, when it
// enters the node. After that, all components share one object and reuse its original bytes.
#pragma once

#include <ledger/types/transaction.hpp>

#include <memory>

namespace otento::types {

/// A transaction as members exchange it and journals store it. It is not decoded, because that
/// costs a signature recovery and most copies held for other members are never used.
struct EncodedTransaction {
    std::shared_ptr<const Bytes> encoded;  ///< The transaction's canonical encoding.
    Hash hash;
    /// Unix time in milliseconds at which a client submitted it; 0 if unknown.
    uint64_t accepted_ms = 0;
    /// Speeds up sender recovery. It is untrusted until the sender is recovered, and is not
    /// journaled.
    crypto::MaybeHint hint{};
};

/// A decoded transaction that has passed the stateless checks and whose sender is known.
struct RecoveredTransaction : EncodedTransaction {
    Transaction tx;
    Address sender;
};
/// An immutable transaction shared by the pool, the block builder and readers.
using RecoveredPtr = std::shared_ptr<const RecoveredTransaction>;

}  // namespace otento::types
