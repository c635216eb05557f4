// The forms of a transaction on its way from a client into a block. It is decoded once, when it
// enters the node. After that, all components share one object and reuse its original bytes.
#pragma once

#include <ledger/types/transaction.hpp>

#include <memory>

namespace otento::types {

/// A transaction as members exchange it and journals store it. It stays encoded, because decoding
/// costs a signature recovery and most backups of other members' transactions are never used.
struct EncodedTransaction {
    std::shared_ptr<const Bytes> encoded;  ///< The transaction's canonical encoding.
    Hash hash;
    /// Unix time in milliseconds at which a client submitted the transaction; 0 if unknown.
    uint64_t accepted_ms = 0;
    /// The sender's public key and signature point, which speed up sender recovery. They are
    /// untrusted until the sender is recovered, and are not written to the journal.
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
