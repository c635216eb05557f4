// eth_* methods that return transactions and receipts.
#include <server/rpc/cluster_pool.hpp>
#include <server/rpc/errors.hpp>
#include <server/rpc/lookup.hpp>

namespace otento::rpc {
namespace {

using Answer = Result<void, Error>;

void write_mined(const Context& context, const chain::ExecutedBlock& block, size_t index,
                 Writer& out) {
    const auto mined =
        mined_at(context.backend, context.caller.time_unit, *context.view, block, index);
    eth_json::write_transaction(out, block.block->transactions[index], block.tx_hashes[index],
                                block.senders[index], &mined);
}

Answer eth_get_transaction_by_hash(Context& context, const Params& params, Writer& out) {
    TRY(const auto hash, params.required(0, jsonrpc::decode_hash));
    TRY(const Found found, find_anywhere(context, hash));
    if (found.mined) {
        write_mined(context, *found.mined->block, found.mined->index, out);
    } else if (found.pooled) {
        write_pooled(*found.pooled, out);
    } else {
        out.null();
    }
    return {};
}

Answer eth_get_raw_transaction_by_hash(Context& context, const Params& params, Writer& out) {
    TRY(const auto hash, params.required(0, jsonrpc::decode_hash));
    TRY(const Found found, find_anywhere(context, hash));
    if (found.mined) {
        out.data(
            types::encode_transaction(found.mined->block->block->transactions[found.mined->index]));
    } else if (found.pooled) {
        out.data(*found.pooled->encoded);
    } else {
        out.data({});
    }
    return {};
}

/// The block named by parameter 0, and the index of parameter 1.
struct Place {
    BlockPtr block = nullptr;  ///< Null if there is no such transaction, or it is pending.
    size_t index = 0;
    types::RecoveredPtr pending = nullptr;
};
Place place_of(BlockPtr block, uint64_t index) {
    const bool there = block != nullptr && index < block->tx_hashes.size();
    return there ? Place{.block = std::move(block), .index = index} : Place{};
}
Result<Place, Error> place_by_number(Context& context, const Params& params) {
    TRY(const auto param, params.required(0, jsonrpc::decode_block_number));
    TRY(const auto index, params.required(1, jsonrpc::decode_quantity64));
    if (param.tag == jsonrpc::BlockParam::Tag::pending) {
        const auto waiting = pending_transactions(context);
        return Place{.pending = index < waiting.size() ? waiting[index] : nullptr};
    }
    TRY(auto block, find_block(*context.view, param));
    return place_of(std::move(block), index);
}
Result<Place, Error> place_by_hash(Context& context, const Params& params) {
    TRY(const auto hash, params.required(0, jsonrpc::decode_hash));
    TRY(const auto index, params.required(1, jsonrpc::decode_quantity64));
    TRY(auto block, find_block(*context.view, hash));
    return place_of(std::move(block), index);
}

void write_at(const Context& context, const Place& place, Writer& out) {
    if (place.block != nullptr) {
        write_mined(context, *place.block, place.index, out);
    } else if (place.pending != nullptr) {
        write_pooled(*place.pending, out);
    } else {
        out.null();
    }
}

void write_raw_at(const Place& place, Writer& out) {
    if (place.block != nullptr) {
        out.data(types::encode_transaction(place.block->block->transactions[place.index]));
    } else if (place.pending != nullptr) {
        out.data(*place.pending->encoded);
    } else {
        out.data({});
    }
}

Answer eth_get_transaction_by_block_number_and_index(Context& context, const Params& params,
                                                     Writer& out) {
    TRY(const auto place, place_by_number(context, params));
    write_at(context, place, out);
    return {};
}

Answer eth_get_transaction_by_block_hash_and_index(Context& context, const Params& params,
                                                   Writer& out) {
    TRY(const auto place, place_by_hash(context, params));
    write_at(context, place, out);
    return {};
}

Answer eth_get_raw_transaction_by_block_number_and_index(Context& context, const Params& params,
                                                         Writer& out) {
    TRY(const auto place, place_by_number(context, params));
    write_raw_at(place, out);
    return {};
}

Answer eth_get_raw_transaction_by_block_hash_and_index(Context& context, const Params& params,
                                                       Writer& out) {
    TRY(const auto place, place_by_hash(context, params));
    write_raw_at(place, out);
    return {};
}

/// Returns the mined transaction, or nothing if no block has it. A node that lacks its history can
/// tell the latter only of a pending transaction.
Result<std::optional<Mined>, Error> find_for_receipt(Context& context, const Hash& hash) {
    if (context.view->missing_history() == 0) {
        return find_mined(*context.view, hash);
    }
    TRY(auto found, find_anywhere(context, hash));
    return std::move(found.mined);
}

Answer eth_get_transaction_receipt(Context& context, const Params& params, Writer& out) {
    TRY(const auto hash, params.required(0, jsonrpc::decode_hash));
    TRY(const auto mined, find_for_receipt(context, hash));
    if (!mined) {
        // ethers.js looks again when it hears of the next block. If it has begun to listen just
        // behind the one with the transaction, another one must come.
        context.confirmations.on_receipt_missing(context.view->head_number());
        out.null();
        return {};
    }
    context.confirmations.on_receipt_found(mined->block->block->header.number,
                                           context.view->head_number());
    write_receipt_of(ReceiptFormat(context), *context.view, *mined, out);
    return {};
}

Answer eth_get_block_receipts(Context& context, const Params& params, Writer& out) {
    TRY(const auto param, params.required(0, jsonrpc::decode_block));
    TRY(const auto block, find_block(*context.view, param));
    if (block == nullptr) {
        out.null();
        return {};
    }
    write_receipts_of(ReceiptFormat(context), *context.view, *block, out);
    return {};
}

}  // namespace

void add_transaction_methods(std::vector<Method>& out) {
    const Method methods[] = {
        {.name = "eth_getTransactionByHash",
         .reads = Reads::transaction,
         .signature = "transactionHash -> transaction, mined or in the pool",
         .summary = "Returns a transaction from a block or from the pool, or null if it is "
                    "unknown.",
         .sync = eth_get_transaction_by_hash},
        {.name = "eth_getRawTransactionByHash",
         .reads = Reads::transaction,
         .signature = "transactionHash -> encoded transaction",
         .summary = "Returns the binary encoding of the transaction with the given hash.",
         .sync = eth_get_raw_transaction_by_hash},
        {.name = "eth_getTransactionByBlockNumberAndIndex",
         .reads = Reads::pool_if_pending,
         .signature = "block, index -> transaction",
         .summary =
             "Returns the transaction at an index in the block with the given number or tag.",
         .sync = eth_get_transaction_by_block_number_and_index},
        {.name = "eth_getTransactionByBlockHashAndIndex",
         .reads = Reads::chain,
         .signature = "blockHash, index -> transaction",
         .summary = "Returns the transaction at an index in the block with the given hash.",
         .sync = eth_get_transaction_by_block_hash_and_index},
        {.name = "eth_getRawTransactionByBlockNumberAndIndex",
         .reads = Reads::pool_if_pending,
         .signature = "block, index -> encoded transaction",
         .summary = "Returns the binary encoding of the transaction at an index in the block with "
                    "the given number or tag.",
         .sync = eth_get_raw_transaction_by_block_number_and_index},
        {.name = "eth_getRawTransactionByBlockHashAndIndex",
         .reads = Reads::chain,
         .signature = "blockHash, index -> encoded transaction",
         .summary = "Returns the binary encoding of the transaction at an index in the block with "
                    "the given hash.",
         .sync = eth_get_raw_transaction_by_block_hash_and_index},
        {.name = "eth_getTransactionReceipt",
         .reads = Reads::receipt,
         .signature = "transactionHash -> receipt, or null until it is in a block",
         .summary =
             "Returns a transaction's receipt, or null if the transaction is not in a block.",
         .sync = eth_get_transaction_receipt},
        {.name = "eth_getBlockReceipts",
         .reads = Reads::chain,
         .signature = "block -> receipts",
         .summary = "Returns the receipts of all transactions in a block.",
         .sync = eth_get_block_receipts},
    };
    out.insert(out.end(), std::begin(methods), std::end(methods));
}

}  // namespace otento::rpc
