// Limits and switches of the RPC server; node/ fills them from its configuration
// (docs/reference/json-rpc-protocol.md#limits).
#pragma once

#include <common/base/bytes.hpp>
#include <common/base/uint256.hpp>
#include <server/rpc/dispatch/operator_guard.hpp>

#include <functional>
#include <map>
#include <memory>
#include <string>
#include <vector>

namespace otento::rpc {

/// Runs a task soon, on a thread that may take its time; within the call if there is no other way.
using Executor = std::function<void(std::function<void()>)>;

class RevertReasons;

struct Options {
    /// Namespaces that are served; `rpc` always is.
    std::vector<std::string> modules = {"eth", "net", "web3"};

    size_t batch_items_max = 1000;
    size_t batch_bytes_max = 25'000'000;   ///< Of the answers together.
    uint32_t request_timeout_ms = 30'000;  ///< For a body with all its calls; 0: none.

    uint64_t gas_cap = 50'000'000;  ///< Of eth_call and eth_estimateGas, silently; 0: none.
    uint256 tx_fee_cap_wei = 1'000'000'000'000'000'000;  ///< gas limit times price; 0: none.

    uint64_t sync_timeout_ms = 20'000;      ///< Of eth_sendRawTransactionSync, where none is given,
    uint64_t sync_timeout_max_ms = 60'000;  ///< and at most.
    size_t trace_bytes_max = size_t{128} << 20;  ///< Of a debug_trace* answer, roughly.

    size_t fee_history_blocks_max = 1024;
    size_t fee_history_percentiles_max = 100;

    size_t log_terms_max = 1000;   ///< Addresses, and topics per position.
    uint64_t log_blocks_max = 0;   ///< 0: no limit.
    uint64_t log_results_max = 0;  ///< 0: no limit.

    size_t proof_slots_max = 1024;    ///< Of eth_getProof.
    size_t storage_slots_max = 1024;  ///< Of eth_getStorageValues.

    size_t simulated_blocks_max = 256;
    size_t simulated_block_calls_max = 5000;  ///< In one block.
    size_t simulated_calls_max = 10'000;      ///< In all blocks.

    /// Accounts that are unlocked sign for whoever comes through this door, and can be unlocked
    /// here. Where it is false, only calls that bring the password sign.
    bool unlocked_accounts = false;

    /// Decides who may call the methods that change the cluster.
    OperatorGuard operator_guard = {};

    /// Why no call is run at the moment; empty text: they are.
    std::function<std::string()> refusal = {};

    /// Where slow methods run, and batches go on after an asynchronous answer. Empty: slow methods
    /// run on the thread of the request, batches go on where the answer came.
    Executor executor = {};

    uint64_t call_timeout_ms = 0;  ///< Time limit of eth_call; 0 for none.
    /// If false, transactions that are signed without a chain ID (EIP-155) are rejected.
    bool allow_unprotected = true;
    /// The source of the `revertReason` in receipts. If it is null, receipts have no such field.
    std::shared_ptr<RevertReasons> revert_reasons = {};
    /// Private keys, by address, that sign quorumPermission changes and nothing else.
    std::map<Address, Hash> permission_keys = {};
};

}  // namespace otento::rpc
