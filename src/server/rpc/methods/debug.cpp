// debug_getRaw*: encodings as they are hashed. debug_verbosity: what the log says.
#include <common/base/hex.hpp>
#include <common/base/logger.hpp>
#include <server/rpc/cluster_pool.hpp>
#include <server/rpc/errors.hpp>
#include <server/rpc/lookup.hpp>

#include <fmt/core.h>

#include <algorithm>

namespace otento::rpc {
namespace {

using Answer = Result<void, Error>;
using jsonrpc::BlockParam;

Result<uint64_t, jsonrpc::Cause> decode_level(jsonrpc::Value value) {
    return jsonrpc::decode_number64(value,
                                    "expected a log level from 0 (errors) to 5 (everything)");
}

/// The block of parameter 0. Null for an unknown number; an unknown hash is an error.
Result<BlockPtr, Error> raw_block(Context& context, const Params& params) {
    TRY(const auto param, params.required(0, jsonrpc::decode_block));
    TRY(auto block, find_block(*context.view, param));
    if (block == nullptr && param.tag == BlockParam::Tag::hash) {
        return Err(server_error("block not found"));
    }
    return block;
}

Answer debug_get_raw_header(Context& context, const Params& params, Writer& out) {
    TRY(const auto block, raw_block(context, params));
    out.data(block != nullptr ? types::encode_header(block->block->header) : Bytes{});
    return {};
}

Answer debug_get_raw_block(Context& context, const Params& params, Writer& out) {
    TRY(const auto block, raw_block(context, params));
    out.data(block != nullptr ? types::encode_block(*block->block) : Bytes{});
    return {};
}

Answer debug_get_raw_receipts(Context& context, const Params& params, Writer& out) {
    TRY(const auto block, raw_block(context, params));
    if (block == nullptr) {
        return Err(server_error("block not found"));
    }
    out.begin_array();
    for (const auto& receipt : block->receipts) {
        out.data(types::encode_receipt(receipt));
    }
    out.end_array();
    return {};
}

Answer debug_get_raw_transaction(Context& context, const Params& params, Writer& out) {
    TRY(const auto hash, params.required(0, jsonrpc::decode_hash));
    TRY(const Found found, find_anywhere(context, hash));
    if (const auto& mined = found.mined) {
        out.data(types::encode_transaction(mined->block->block->transactions[mined->index]));
    } else if (found.pooled) {
        out.data(*found.pooled->encoded);
    } else {
        out.data({});
    }
    return {};
}

/// GoQuorum's form of debug_getRawBlock, which tools that copy chains ask for: a JSON number, and
/// digits without prefix.
Answer debug_get_block_rlp(Context& context, const Params& params, Writer& out) {
    TRY(const uint64_t number, params.required(0, jsonrpc::decode_height));
    TRY(const auto block,
        find_block(*context.view, {.tag = BlockParam::Tag::number, .number = number}));
    if (block == nullptr) {
        return Err(server_error(fmt::format("block #{} not found", number)));
    }
    out.string(to_hex(types::encode_block(*block->block)));
    return {};
}

/// By geth's scale, until the node stops.
Answer debug_verbosity(Context&, const Params& params, Writer& out) {
    using logger::Level;
    constexpr Level LEVELS[] = {Level::error, Level::error, Level::warn,
                                Level::info,  Level::debug, Level::trace};
    TRY(const uint64_t wanted, params.required(0, decode_level));
    logger::set_level(LEVELS[std::min<uint64_t>(wanted, std::size(LEVELS) - 1)]);
    out.null();
    return {};
}

/// A bad block cannot be committed.
Answer debug_get_bad_blocks(Context&, const Params&, Writer& out) {
    out.begin_array().end_array();
    return {};
}

}  // namespace

void add_debug_methods(std::vector<Method>& out) {
    const Method methods[] = {
        {.name = "debug_getRawHeader",
         .reads = Reads::chain,
         .signature = "block -> RLP",
         .summary = "Returns the RLP encoding of a block's header.",
         .sync = debug_get_raw_header},
        {.name = "debug_getRawBlock",
         .reads = Reads::chain,
         .signature = "block -> RLP",
         .summary = "Returns the RLP encoding of a block.",
         .sync = debug_get_raw_block},
        {.name = "debug_getRawReceipts",
         .reads = Reads::chain,
         .signature = "block -> encoded receipts",
         .summary = "Returns the binary encodings of a block's receipts.",
         .sync = debug_get_raw_receipts},
        {.name = "debug_getRawTransaction",
         .reads = Reads::transaction,
         .signature = "transactionHash -> encoded transaction",
         .summary = "Returns the binary encoding of a transaction.",
         .sync = debug_get_raw_transaction},
        {.name = "debug_getBlockRlp",
         .reads = Reads::chain,
         .signature = "number -> RLP, without 0x",
         .summary =
             "Returns the RLP encoding of a block as hex without the 0x prefix, as GoQuorum does.",
         .sync = debug_get_block_rlp},
        {.name = "debug_verbosity",
         .reads = Reads::chain,
         .signature = "level -> null",
         .summary = "Sets this node's log level, from 0 (errors only) to 5 (everything).",
         .sync = debug_verbosity},
        {.name = "debug_getBadBlocks",
         .reads = Reads::chain,
         .signature = "-> []",
         .summary = "Always returns an empty list; it exists for compatibility with geth.",
         .sync = debug_get_bad_blocks},
    };
    out.insert(out.end(), std::begin(methods), std::end(methods));
}

}  // namespace otento::rpc
