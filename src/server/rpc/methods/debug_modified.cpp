// Implements debug_getModifiedAccountsBy*, which list the accounts that a range of blocks changed.
#include <common/base/hex.hpp>
#include <common/crypto/keccak.hpp>
#include <ledger/execution/block_executor.hpp>
#include <server/rpc/simulation/past_block.hpp>

#include <fmt/core.h>

namespace otento::rpc {
namespace {

using Answer = Result<void, Error>;
/// The addresses of changed accounts, keyed by the hash of the address. This gives the same order
/// as geth, which walks the state trie.
using Changed = std::map<Hash, Address>;

/// Maximum number of accounts in a result, which is sorted in memory.
constexpr size_t MODIFIED_ACCOUNTS_MAX = 500'000;

/// Returns the state changes of a block by executing it again.
Result<state::StateDiff, Error> diff_of(const chain::ChainView& view,
                                        const chain::ExecutedBlock& executed) {
    const types::Block& block = *executed.block;
    TRY(auto outcome,
        on_state_before(view, block.header,
                        [&](const state::StateView& parent, const execution::Rules& rules,
                            const execution::BlockHashes& hashes) {
                            execution::BlockExecutor executor(
                                parent, rules, execution::context_of(block.header, rules, &hashes),
                                [](const state::StateDiff&) { return Hash{}; });
                            executor.begin();
                            for (size_t i = 0; i < block.transactions.size(); ++i) {
                                (void)executor.add(block.transactions[i], executed.senders[i]);
                            }
                            return executor.finish(
                                block.withdrawals.value_or(std::vector<types::Withdrawal>{}),
                                block.ommers);
                        }));
    if (!outcome) {
        return Err(server_error(
            fmt::format("could not re-execute block {} to find the accounts that it modified",
                        block.header.number)));
    }
    return std::move(outcome->diff);
}

/// Writes the addresses of the accounts changed by blocks `first` to `last`, inclusive.
Answer write_changed(const Context& context, uint64_t first, uint64_t last, Writer& out) {
    Changed changed;
    for (uint64_t number = first; number <= last; ++number) {
        if (context.expired()) {
            return Err(timed_out());
        }
        TRY(const auto block, available(context.view->block(number)));
        if (block == nullptr) {
            return Err(server_error(fmt::format("block #{} not found", number)));
        }
        TRY(const auto diff, diff_of(*context.view, *block));
        for (const auto& [address, change] : diff.accounts) {
            const Hash key = crypto::keccak256(address);
            if (change.deleted) {
                changed.erase(key);
            } else {
                changed.emplace(key, address);
            }
        }
        if (changed.size() > MODIFIED_ACCOUNTS_MAX) {
            return Err(coded_error(error_codes::RESULT_TOO_LARGE,
                                   fmt::format("blocks {} to {} modify more than {} accounts: "
                                               "request a smaller range",
                                               first, number, MODIFIED_ACCOUNTS_MAX),
                                   jsonrpc::LIMIT_EXCEEDED));
        }
    }
    out.begin_array();
    for (const auto& [key, address] : changed) {
        out.data(address);
    }
    out.end_array();
    return {};
}

/// Writes the accounts that changed after block `start` up to and including block `end`. Without
/// `end`, writes those that block `start` changed.
Answer write_range(const Context& context, uint64_t start, std::optional<uint64_t> end,
                   Writer& out) {
    if (end && start >= *end) {
        return Err(server_error(fmt::format(
            "start block height ({}) must be less than end block height ({})", start, *end)));
    }
    return write_changed(context, end ? start + 1 : start, end.value_or(start), out);
}

Answer debug_get_modified_accounts_by_number(Context& context, const Params& params, Writer& out) {
    TRY(const auto start, params.required(0, jsonrpc::decode_height));
    TRY(const auto end, params.optional(1, jsonrpc::decode_height));
    return write_range(context, start, end, out);
}

Result<uint64_t, Error> number_of(const Context& context, const Hash& hash) {
    TRY(const auto number, available(context.view->number_of(hash)));
    if (!number) {
        return Err(server_error(fmt::format("block {} not found", to_hex0x(hash))));
    }
    return *number;
}

Answer debug_get_modified_accounts_by_hash(Context& context, const Params& params, Writer& out) {
    TRY(const auto start_hash, params.required(0, jsonrpc::decode_hash));
    TRY(const auto end_hash, params.optional(1, jsonrpc::decode_hash));
    TRY(const uint64_t start, number_of(context, start_hash));
    std::optional<uint64_t> end;
    if (end_hash) {
        TRY(end, number_of(context, *end_hash));
    }
    return write_range(context, start, end, out);
}

}  // namespace

void add_modified_methods(std::vector<Method>& out) {
    const Method methods[] = {
        {.name = "debug_getModifiedAccountsByNumber",
         .reads = Reads::chain,
         .signature = "number, [endNumber] -> addresses",
         .summary = "Lists the accounts changed by one block, or by the blocks after the first "
                    "number up to and including the second.",
         .sync = debug_get_modified_accounts_by_number,
         .slow = true},
        {.name = "debug_getModifiedAccountsByHash",
         .reads = Reads::chain,
         .signature = "blockHash, [endHash] -> addresses",
         .summary = "Lists the accounts changed by one block, or by the blocks after the first "
                    "hash up to and including the second.",
         .sync = debug_get_modified_accounts_by_hash,
         .slow = true},
    };
    out.insert(out.end(), std::begin(methods), std::end(methods));
}

}  // namespace otento::rpc
