// The execution behind eth_simulateV1. It runs blocks of calls on top of a stored block, each on
// the state left by the previous one, and stores nothing.
#pragma once

#include <ledger/eth_json/call.hpp>
#include <ledger/execution/execute_transaction.hpp>
#include <server/rpc/lookup.hpp>

namespace otento::rpc {

struct SimulatedCall {
    evm::Status status = evm::Status::success;
    Bytes output;
    uint64_t gas_used = 0;
    uint64_t gas_peak = 0;  ///< Gas that the simulated call used, before refunds are subtracted.
    /// True if the node's gas cap gave the call less gas than it requested.
    bool gas_capped = false;
    std::vector<types::Log> logs;
};

struct SimulatedBlock {
    types::Block block;
    Hash hash;
    std::vector<Hash> tx_hashes;
    std::vector<Address> senders;
    std::vector<SimulatedCall> calls;
};

/// Executes the requested blocks on top of `base` and returns them. Gaps between the requested
/// block numbers are filled with empty blocks, which are returned too.
[[nodiscard]] Result<std::vector<SimulatedBlock>, Error> simulate(
    const Context& context, const eth_json::Simulation& wanted, const jsonrpc::BlockParam& base);

}  // namespace otento::rpc
