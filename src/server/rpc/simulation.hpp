// eth_simulateV1: blocks of calls on top of a kept block, each on the state that the one before it
// leaves. Nothing is written.
#pragma once

#include <common/jsonrpc/call.hpp>
#include <ledger/execution/execute_transaction.hpp>
#include <server/rpc/lookup.hpp>

namespace otento::rpc {

struct SimulatedCall {
    evm::Status status = evm::Status::success;
    Bytes output;
    uint64_t gas_used = 0;
    uint64_t gas_peak = 0;    ///< Before refunds.
    bool gas_capped = false;  ///< It got less gas than it might have had in its block.
    std::vector<types::Log> logs;
};

struct SimulatedBlock {
    types::Block block;
    Hash hash;
    std::vector<Hash> tx_hashes;
    std::vector<Address> senders;
    std::vector<SimulatedCall> calls;
};

/// Blocks that were left out between the wanted ones are among the result.
[[nodiscard]] Result<std::vector<SimulatedBlock>, Error> simulate(const Context& context,
                                                                  const jsonrpc::Simulation& wanted,
                                                                  const jsonrpc::BlockParam& base);

}  // namespace otento::rpc
