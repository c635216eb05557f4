// A block from what eth_getBlockByNumber(number, true) says of it, for sources that keep debug_* to
// themselves. Nothing is believed: the hashes of header and transactions are computed again.
#pragma once

#include <common/base/bytes.hpp>
#include <common/jsonrpc/json.hpp>

#include <string>

namespace otento::follow {

/// RLP of the block, or a sentence without the block's number. Uncles are refused: no chain ordered
/// by Raft has any. Source: docs/reference/goquorum-network.md#reading-a-goquorum-node; EIP-155,
/// 2718, 2930, 1559.
[[nodiscard]] Result<Bytes, std::string> rebuild_block(jsonrpc::Value block);

}  // namespace otento::follow
