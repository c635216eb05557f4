#include <ledger/chain/snapshot_anchor.hpp>

#include <common/base/rlp.hpp>
#include <ledger/chain/backfill.hpp>
#include <ledger/chain/stored_view.hpp>
#include <ledger/execution/block_roots.hpp>

#include <fmt/core.h>

namespace otento::chain {
namespace {

struct AnchorParts {
    BytesView block;
    BytesView receipts;
    std::vector<BytesView> headers;  ///< Of the block itself, and then of its ancestors.
};

Result<AnchorParts, rlp::Error> split_anchor(BytesView in) {
    rlp::Reader outer(in);
    TRY(rlp::Reader items, outer.read_list());
    TRY_VOID(outer.finish());
    AnchorParts out;
    TRY(out.block, items.read_raw());
    TRY(out.receipts, items.read_raw());
    TRY(rlp::Reader ancestors, items.read_list());
    TRY_VOID(items.finish());
    rlp::Reader block(out.block);
    TRY(rlp::Reader fields, block.read_list());
    TRY(const BytesView own, fields.read_raw());
    out.headers.push_back(own);
    while (!ancestors.at_end()) {
        if (out.headers.size() > BLOCK_HASH_WINDOW) {
            return Err(rlp::Error::trailing_bytes);
        }
        TRY(const BytesView header, ancestors.read_raw());
        out.headers.push_back(header);
    }
    return out;
}

}  // namespace

Result<Bytes, ReadFault> encode_snapshot_anchor(const ChainView& view, uint64_t number) {
    TRY(const auto block, view.block(number));
    ASSERT(block != nullptr);
    rlp::Writer out;
    out.begin_list().raw(types::encode_block(*block->block)).raw(encode_receipts(block->receipts));
    out.begin_list();
    for (uint64_t back = 1; back <= std::min(number, BLOCK_HASH_WINDOW); ++back) {
        TRY(const auto header, view.header(number - back));
        ASSERT(header.has_value());
        out.raw(types::encode_header(*header));
    }
    return out.end_list().end_list().take();
}

Result<SnapshotAnchor, std::string> decode_snapshot_anchor(BytesView in, const Hash& hash) {
    const auto parts = split_anchor(in);
    if (!parts) {
        return Err(fmt::format("the first part cannot be decoded: {}", to_string(parts.error())));
    }
    std::vector<Header> headers;
    Hash expected = hash;
    for (const BytesView encoded : parts->headers) {
        auto header = types::decode_header(encoded);
        if (!header || types::header_hash(*header) != expected) {
            return Err(std::string("a header does not belong to the archived chain"));
        }
        expected = header->parent_hash;
        headers.push_back(*std::move(header));
    }
    SnapshotAnchor out{.header = headers.front(),
                       .block = {to_bytes(parts->block), to_bytes(parts->receipts)},
                       .ancestors = {headers.begin() + 1, headers.end()}};
    if (out.header.number == 0 ||
        out.ancestors.size() != std::min(out.header.number, BLOCK_HASH_WINDOW)) {
        return Err(std::string("the headers of the preceding blocks are missing"));
    }
    const auto receipts = decode_receipts(parts->receipts);
    if (!receipts || execution::receipts_root(*receipts) != out.header.receipts_root) {
        return Err(std::string("the block's receipts do not match the header's receipts root"));
    }
    return out;
}

Result<void, std::string> store_snapshot_anchor(const ViewSource& source,
                                                const SnapshotAnchor& anchor,
                                                const Hash& genesis_hash) {
    auto batch = source.kv->batch();
    TRY(const ExecutedBlock head,
        stage_verified_block(source, batch, anchor.block, types::header_hash(anchor.header)));
    for (const Header& header : anchor.ancestors) {
        source.blocks.stage_header(batch, header);
    }
    source.blocks.stage_head(batch, head, 0);
    source.blocks.stage_genesis(batch, genesis_hash);
    if (anchor.fork) {
        source.blocks.stage_passed_fork(batch, *anchor.fork);
    }
    source.blocks.stage_blocks_begin(batch, anchor.header.number);
    source.blocks.stage_missing_history(batch, anchor.header.number);
    if (const auto written = source.kv->commit(batch, database::Durability::synced); !written) {
        return Err(written.error().text);
    }
    return {};
}

}  // namespace otento::chain
