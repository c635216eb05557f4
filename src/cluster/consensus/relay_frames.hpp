// What members send each other about accepted transactions.
//
//   keep  RLP list [number of the frame, [[Unix time in ms at which a client brought it, encoded
//         transaction, hint if there is one], …]]
//   kept  RLP list of the numbers of frames whose transactions are all written
//   hints RLP list [hash of a block, [hint or empty string for each of its transactions]]
//
// A hint is a string of 96 bytes: the sender's key, and the y of the signature's point.
#pragma once

#include <ledger/types/recovered_transaction.hpp>

#include <optional>
#include <span>
#include <vector>

namespace otento::consensus {

using types::EncodedTransaction;

struct KeepFrame {
    uint64_t number = 0;  ///< The sender's; unlike those of its earlier lives.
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

/// As members of the release before take them: an RLP list of encoded transactions.
[[nodiscard]] Bytes encode_transactions(std::span<const EncodedTransaction> transactions);
/// Up to the first thing that is none.
[[nodiscard]] std::vector<EncodedTransaction> decode_transactions(BytesView frame,
                                                                  uint64_t accepted_ms);

}  // namespace otento::consensus
