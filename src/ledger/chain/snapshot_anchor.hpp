// The first part of a state snapshot, which has the blocks that a chain needs to continue from the
// snapshot's state: the RLP list [block, receipts, [header, ...]]. The headers are those that
// BLOCKHASH can reach, newest first (docs/reference/archive-format.md).
#pragma once

#include <ledger/chain/block_store.hpp>

namespace otento::chain {

struct ViewSource;

/// An anchor that has been checked against the hash of its block.
struct SnapshotAnchor {
    Header header;
    StoredBlock block;
    std::vector<Header> ancestors;
    /// The block's result of fork_of_block(), if the snapshot's descriptor records it.
    std::optional<evm::Fork> fork{};
};

/// Returns the encoded anchor for block `number`, which must not be above the head.
[[nodiscard]] Result<Bytes, ReadFault> encode_snapshot_anchor(const ChainView& view,
                                                              uint64_t number);

/// Decodes an untrusted anchor, and checks the header, the receipts and the ancestors against
/// `hash`. It does not check the block's body.
[[nodiscard]] Result<SnapshotAnchor, std::string> decode_snapshot_anchor(BytesView in,
                                                                         const Hash& hash);

/// Checks the body of the anchor's block, and makes that block the head of a new database into
/// which a state::StreamLoader has loaded its state. The chain then lacks its history.
[[nodiscard]] Result<void, std::string> store_snapshot_anchor(const ViewSource& source,
                                                              const SnapshotAnchor& anchor,
                                                              const Hash& genesis_hash);

}  // namespace otento::chain
