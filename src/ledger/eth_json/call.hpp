// Call objects and overrides of eth_call and its kin
// (docs/reference/json-rpc-protocol.md#call-objects).
#pragma once

#include <common/jsonrpc/decode.hpp>
#include <ledger/types/block.hpp>

#include <map>
#include <vector>

namespace otento::eth_json {

using jsonrpc::Cause;
using jsonrpc::Value;

/// A transaction as clients describe it; every field may be missing. Unknown fields are ignored.
struct CallObject {
    std::optional<Address> from;
    std::optional<Address> to;
    std::optional<uint64_t> gas;
    std::optional<uint256> gas_price;
    std::optional<uint256> max_fee_per_gas;
    std::optional<uint256> max_priority_fee_per_gas;
    std::optional<uint256> value;
    std::optional<uint64_t> nonce;
    std::optional<Bytes> input;
    std::optional<Bytes> data;  ///< Older name of input.
    std::optional<types::AccessList> access_list;
    std::optional<uint256> chain_id;
    std::optional<uint256> max_fee_per_blob_gas;
    std::optional<std::vector<Hash>> blob_versioned_hashes;
    std::optional<std::vector<types::Authorization>> authorization_list;
};
[[nodiscard]] Result<CallObject, Cause> decode_call(Value value);
[[nodiscard]] Result<types::AccessList, Cause> decode_access_list(Value value);

/// Changes to one account before a call.
struct AccountOverride {
    std::optional<uint64_t> nonce;
    std::optional<uint256> balance;
    std::optional<Bytes> code;
    std::optional<std::map<Hash, Hash>> state;       ///< Replaces all slots.
    std::optional<std::map<Hash, Hash>> state_diff;  ///< Replaces these slots.
    std::optional<Address> move_precompile_to;
};
using StateOverride = std::map<Address, AccountOverride>;
[[nodiscard]] Result<StateOverride, Cause> decode_state_override(Value value);

/// Changes to the block a call sees.
struct BlockOverride {
    std::optional<uint64_t> number;
    std::optional<uint64_t> time;
    std::optional<uint64_t> gas_limit;
    std::optional<Address> fee_recipient;
    std::optional<Hash> prev_randao;
    std::optional<uint256> base_fee_per_gas;
    std::optional<uint256> blob_base_fee;
    std::optional<uint256> difficulty;
    // Of simulated blocks only:
    std::optional<Hash> beacon_root;
    std::optional<std::vector<types::Withdrawal>> withdrawals;
};
[[nodiscard]] Result<BlockOverride, Cause> decode_block_override(Value value);

/// What eth_simulateV1 is asked for.
struct Simulation {
    struct Block {
        BlockOverride block;
        StateOverride state;  ///< Before the calls.
        std::vector<CallObject> calls;
    };
    std::vector<Block> blocks;
    bool trace_transfers = false;    ///< Transfers of ether appear among the logs.
    bool validation = false;         ///< Nonces, prices and base fees count.
    bool full_transactions = false;  ///< Objects instead of hashes.
};
[[nodiscard]] Result<Simulation, Cause> decode_simulation(Value value);

/// Filter of eth_getLogs. A block hash excludes a range.
struct LogFilter {
    std::optional<jsonrpc::BlockParam> from;
    std::optional<jsonrpc::BlockParam> to;
    std::optional<Hash> block_hash;
    std::vector<Address> addresses;         ///< Any of them; empty: all.
    std::vector<std::vector<Hash>> topics;  ///< By position, any of each; empty: all.
};
inline constexpr size_t LOG_TOPICS_MAX = 4;
[[nodiscard]] Result<LogFilter, Cause> decode_log_filter(Value value);

}  // namespace otento::eth_json
