// Re-execution of past blocks, for the debug methods that need the state within a block.
#pragma once

#include <server/rpc/lookup.hpp>

namespace otento::rpc {

/// Returns the block to execute again. Fails if it does not exist or if `param` names the pending
/// block.
[[nodiscard]] Result<BlockPtr, Error> traced_block(const Context& context,
                                                   const jsonrpc::BlockParam& param);

/// Returns what `block` has changed before its transaction at `index` starts. As in geth, index 0
/// is valid for an empty block.
[[nodiscard]] Result<state::StateDiff, Error> changes_before_transaction(
    const Context& context, const chain::ExecutedBlock& block, uint64_t index);

}  // namespace otento::rpc
