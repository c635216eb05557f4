// The frames in which members exchange accepted transactions:
//
//   keep   Asks the receiver to store transactions. RLP list [frame number, [[Unix time in ms at
//          which the transaction was accepted, encoded transaction, optional hint], …]]
//   kept   Acknowledges keep frames whose transactions are all stored. RLP list of frame numbers
//   hints  RLP list [block hash, [a hint or an empty string for each transaction of the block]]
//
// A hint speeds up sender recovery. It is a string of 96 bytes: the sender's public key and the y
// coordinate of the signature's point R.
#pragma once

#include <ledger/types/recovered_transaction.hpp>

#include <optional>
#include <span>
#include <vector>

namespace otento::consensus {

using types::EncodedTransaction;

struct KeepFrame {
    /// The sequence number of this batch of transactions. The sending node starts from a random
    /// number after each restart.
    uint64_t number = 0;
    std::vector<EncodedTransaction> transactions;
};

[[nodiscard]] Bytes encode_keep(uint64_t number, std::span<const EncodedTransaction> transactions);
[[nodiscard]] std::optional<KeepFrame> decode_keep(BytesView frame);

[[nodiscard]] Bytes encode_kept(std::span<const uint64_t> numbers);
[[nodiscard]] std::optional<std::vector<uint64_t>> decode_kept(BytesView frame);

struct HintsFrame {
    Hash block_hash;
    std::vector<crypto::MaybeHint> hints;
    friend bool operator==(const HintsFrame&, const HintsFrame&) = default;
};

[[nodiscard]] Bytes encode_hints(const HintsFrame& frame);
[[nodiscard]] std::optional<HintsFrame> decode_hints(BytesView frame);

/// Encodes transactions for a member of an older release that stores no copies: a plain RLP list of
/// encoded transactions.
[[nodiscard]] Bytes encode_transactions(std::span<const EncodedTransaction> transactions);
/// Decodes a frame from encode_transactions(). Stops at the first malformed item and returns the
/// transactions before it.
[[nodiscard]] std::vector<EncodedTransaction> decode_transactions(BytesView frame,
                                                                  uint64_t accepted_ms);

}  // namespace otento::consensus
