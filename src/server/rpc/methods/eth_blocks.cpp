// eth_* methods that return blocks or count in them.
#include <ledger/execution/block_roots.hpp>
#include <ledger/types/encoded_block.hpp>
#include <server/rpc/errors.hpp>
#include <server/rpc/lookup.hpp>

namespace otento::rpc {
namespace {

using Answer = Result<void, Error>;
using jsonrpc::BlockParam;

void write_executed(Context& context, const chain::ExecutedBlock& block, bool full, Writer& out) {
    eth_json::write_block(
        out, *block.block,
        {.hash = block.hash,
         .tx_hashes = block.tx_hashes,
         .senders = block.senders,
         .encoded_size = block.encoded_size,
         .time = context.time_of(block.block->header),
         .full = full,
         .free_gas = context.view->config().free_gas_at(block.block->header.number),
         .total_difficulty = context.view->total_difficulty(block.block->header.number)});
}

void write_pending(const Context& context, bool full, Writer& out) {
    const auto waiting = pending_transactions(context);
    types::Block block = pending_block(context);
    std::vector<Hash> hashes;
    std::vector<Address> senders;
    std::vector<BytesView> encoded;
    for (const types::RecoveredPtr& tx : waiting) {
        block.transactions.push_back(tx->tx);
        hashes.push_back(tx->hash);
        senders.push_back(tx->sender);
        encoded.emplace_back(*tx->encoded);
    }
    block.header.transactions_root = execution::transactions_root(encoded);
    eth_json::write_block(out, block,
                          {.tx_hashes = hashes,
                           .senders = senders,
                           .encoded_size = types::encode_block(block, encoded).size(),
                           .time = context.time_of(block.header),
                           .full = full,
                           .pending = true});
}

Answer eth_get_block_by_number(Context& context, const Params& params, Writer& out) {
    TRY(const auto param, params.required(0, jsonrpc::decode_block_number));
    TRY(const bool full, params.required(1, jsonrpc::decode_bool));
    if (param.tag == BlockParam::Tag::pending) {
        write_pending(context, full, out);
        return {};
    }
    if (param.tag == BlockParam::Tag::latest) {
        context.confirmations.on_head_request();
    }
    TRY(const auto block, find_block(*context.view, param));
    if (block != nullptr) {
        write_executed(context, *block, full, out);
    } else {
        out.null();
    }
    return {};
}

Answer eth_get_block_by_hash(Context& context, const Params& params, Writer& out) {
    TRY(const auto hash, params.required(0, jsonrpc::decode_hash));
    TRY(const bool full, params.required(1, jsonrpc::decode_bool));
    TRY(const auto block, find_block(*context.view, hash));
    if (block != nullptr) {
        write_executed(context, *block, full, out);
    } else {
        out.null();
    }
    return {};
}

Answer write_header_of(Context& context, const BlockParam& param, Writer& out) {
    TRY(const auto number, block_number(*context.view, param));
    if (!number) {
        out.null();
        return {};
    }
    TRY(const auto header, available(context.view->header(*number)));
    TRY(const auto hash, available(context.view->hash_of(*number)));
    ASSERT(header && hash);  // The number is that of a block.
    eth_json::write_header(out, *header, *hash, context.time_of(*header));
    return {};
}

Answer eth_get_header_by_number(Context& context, const Params& params, Writer& out) {
    TRY(const auto param, params.required(0, jsonrpc::decode_block_number));
    return write_header_of(context, param, out);
}

Answer eth_get_header_by_hash(Context& context, const Params& params, Writer& out) {
    TRY(const auto hash, params.required(0, jsonrpc::decode_hash));
    return write_header_of(context, {.tag = BlockParam::Tag::hash, .hash = hash}, out);
}

Answer eth_get_block_transaction_count_by_number(Context& context, const Params& params,
                                                 Writer& out) {
    TRY(const auto param, params.required(0, jsonrpc::decode_block_number));
    TRY(const auto block, find_block(*context.view, param));
    if (param.tag == BlockParam::Tag::pending) {
        out.quantity(pending_transactions(context).size());
    } else if (block != nullptr) {
        out.quantity(block->tx_hashes.size());
    } else {
        out.null();
    }
    return {};
}

Answer eth_get_block_transaction_count_by_hash(Context& context, const Params& params,
                                               Writer& out) {
    TRY(const auto hash, params.required(0, jsonrpc::decode_hash));
    TRY(const auto block, find_block(*context.view, hash));
    if (block != nullptr) {
        out.quantity(block->tx_hashes.size());
    } else {
        out.null();
    }
    return {};
}

// Ommers: our own blocks have none; blocks of imported Ethereum chains may.

void write_ommer_count(const BlockPtr& block, Writer& out) {
    if (block != nullptr) {
        out.quantity(block->block->ommers.size());
    } else {
        out.null();
    }
}

Answer eth_get_uncle_count_by_block_number(Context& context, const Params& params, Writer& out) {
    TRY(const auto param, params.required(0, jsonrpc::decode_block_number));
    TRY(const auto block, find_block(*context.view, param));
    write_ommer_count(block, out);
    return {};
}

Answer eth_get_uncle_count_by_block_hash(Context& context, const Params& params, Writer& out) {
    TRY(const auto hash, params.required(0, jsonrpc::decode_hash));
    TRY(const auto block, find_block(*context.view, hash));
    write_ommer_count(block, out);
    return {};
}

void write_ommer(Context& context, const BlockPtr& block, uint64_t index, Writer& out) {
    if (block == nullptr || index >= block->block->ommers.size()) {
        out.null();
        return;
    }
    const types::Block ommer{.header = block->block->ommers[index],
                             .transactions = {},
                             .ommers = {},
                             .withdrawals = std::nullopt};
    eth_json::write_block(out, ommer,
                          {.hash = types::header_hash(ommer.header),
                           .encoded_size = types::encode_block(ommer).size(),
                           .time = context.time_of(ommer.header)});
}

Answer eth_get_uncle_by_block_number_and_index(Context& context, const Params& params,
                                               Writer& out) {
    TRY(const auto param, params.required(0, jsonrpc::decode_block_number));
    TRY(const auto index, params.required(1, jsonrpc::decode_quantity64));
    TRY(const auto block, find_block(*context.view, param));
    write_ommer(context, block, index, out);
    return {};
}

Answer eth_get_uncle_by_block_hash_and_index(Context& context, const Params& params, Writer& out) {
    TRY(const auto hash, params.required(0, jsonrpc::decode_hash));
    TRY(const auto index, params.required(1, jsonrpc::decode_quantity64));
    TRY(const auto block, find_block(*context.view, hash));
    write_ommer(context, block, index, out);
    return {};
}

}  // namespace

void add_block_methods(std::vector<Method>& out) {
    const Method methods[] = {
        {.name = "eth_getBlockByNumber",
         .reads = Reads::pool_if_pending,
         .signature = "block, full -> block",
         .summary = "Returns the block with the given number or tag, with full transactions or "
                    "only their hashes.",
         .sync = eth_get_block_by_number},
        {.name = "eth_getBlockByHash",
         .reads = Reads::chain,
         .signature = "blockHash, full -> block",
         .summary =
             "Returns the block with the given hash, with full transactions or only their hashes.",
         .sync = eth_get_block_by_hash},
        {.name = "eth_getHeaderByNumber",
         .reads = Reads::chain,
         .signature = "block -> header",
         .summary = "Returns the header of the block with the given number or tag.",
         .sync = eth_get_header_by_number},
        {.name = "eth_getHeaderByHash",
         .reads = Reads::chain,
         .signature = "blockHash -> header",
         .summary = "Returns the header of the block with the given hash.",
         .sync = eth_get_header_by_hash},
        {.name = "eth_getBlockTransactionCountByNumber",
         .reads = Reads::pool_if_pending,
         .signature = "block -> count",
         .summary = "Returns the number of transactions in the block with the given number or tag.",
         .sync = eth_get_block_transaction_count_by_number},
        {.name = "eth_getBlockTransactionCountByHash",
         .reads = Reads::chain,
         .signature = "blockHash -> count",
         .summary = "Returns the number of transactions in the block with the given hash.",
         .sync = eth_get_block_transaction_count_by_hash},
        {.name = "eth_getUncleCountByBlockNumber",
         .reads = Reads::chain,
         .signature = "block -> count",
         .summary = "Returns the number of uncles of the block with the given number, which is 0 "
                    "on Otento and GoQuorum chains.",
         .sync = eth_get_uncle_count_by_block_number},
        {.name = "eth_getUncleCountByBlockHash",
         .reads = Reads::chain,
         .signature = "blockHash -> count",
         .summary = "Returns the number of uncles of the block with the given hash, which is 0 on "
                    "Otento and GoQuorum chains.",
         .sync = eth_get_uncle_count_by_block_hash},
        {.name = "eth_getUncleByBlockNumberAndIndex",
         .reads = Reads::chain,
         .signature = "block, index -> block or null",
         .summary = "Returns an uncle of the block with the given number, or null; Otento and "
                    "GoQuorum chains have no uncles.",
         .sync = eth_get_uncle_by_block_number_and_index},
        {.name = "eth_getUncleByBlockHashAndIndex",
         .reads = Reads::chain,
         .signature = "blockHash, index -> block or null",
         .summary = "Returns an uncle of the block with the given hash, or null; Otento and "
                    "GoQuorum chains have no uncles.",
         .sync = eth_get_uncle_by_block_hash_and_index},
    };
    out.insert(out.end(), std::begin(methods), std::end(methods));
}

}  // namespace otento::rpc
