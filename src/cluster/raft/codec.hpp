// Messages as bytes. Layout of version 1 (big-endian): version, kind, from, to, the fields of the
// kind in the order of raft.hpp; for AppendEntries the entries as a table of (term, type, size) and
// behind it their payloads one after the other. StateNeeded travels as an InstallSnapshot without
// data, which members of earlier releases send and understand.
#pragma once

#include <cluster/raft/raft.hpp>

namespace otento::raft {

inline constexpr uint8_t MESSAGE_VERSION = 1;

/// AppendEntries must have its entries filled in.
[[nodiscard]] Bytes encode_message(const Message& message);

/// Strict: the whole of `in` is one message. Memory is bounded by the size of `in`; each payload is
/// copied once, into its own buffer. Semantic checks are left to Raft::step.
[[nodiscard]] Result<Message, DecodeError> decode_message(BytesView in);

}  // namespace otento::raft
