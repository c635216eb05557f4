#include <tools/archiver/block_fetcher.hpp>

#include <tools/archive/block_check.hpp>

#include <fmt/core.h>

#include <algorithm>

namespace otento::archiver {
namespace {

constexpr uint64_t BLOCKS_PER_REQUEST_MAX = 64;

Result<void, std::string> append_block(FetchedBlocks& out, uint64_t number, BytesView encoded) {
    const auto block = archive::check_block(encoded);
    if (!block) {
        return Err(fmt::format("block {} {}", number, block.error()));
    }
    if (out.hashes.empty()) {
        out.parent = block->header.parent_hash;
    }
    if (block->header.number != number ||
        (!out.hashes.empty() && block->header.parent_hash != out.hashes.back())) {
        return Err(
            fmt::format("the node returned a block with the wrong number or parent hash when asked "
                        "for block {}",
                        number));
    }
    append(out.encoded, encoded);
    out.ends.push_back(out.encoded.size());
    out.hashes.push_back(block->hash);
    return {};
}

Result<FetchedBlocks, std::string> fetch_from(follow::Source& source,
                                              const archive::BlockRange& range,
                                              BytesView last_hash) {
    FetchedBlocks out;
    uint64_t batch = BLOCKS_PER_REQUEST_MAX;
    for (uint64_t next = range.first; next <= range.last;) {
        const auto blocks = source.blocks(next, std::min(batch, range.last + 1 - next));
        if (!blocks && blocks.error().error == follow::SourceError::too_much && batch > 1) {
            batch /= 2;
            continue;
        }
        if (!blocks) {
            return Err(blocks.error().text);
        }
        for (const follow::SourceBlock& block : *blocks) {
            TRY_VOID(append_block(out, next++, *block.encoded));
        }
    }
    if (!equal(BytesView(out.hashes.back()).first(last_hash.size()), last_hash)) {
        return Err(fmt::format(
            "the node's block {} does not have the hash that the archive records for it",
            range.last));
    }
    return out;
}

}  // namespace

Result<FetchedBlocks, std::string> fetch_blocks(std::span<follow::Source* const> sources,
                                                const archive::BlockRange& range,
                                                BytesView last_hash) {
    std::string errors;
    for (follow::Source* const source : sources) {
        auto blocks = fetch_from(*source, range, last_hash);
        if (blocks) {
            return blocks;
        }
        errors +=
            fmt::format("{}{}: {}", errors.empty() ? "" : "; ", source->endpoint(), blocks.error());
    }
    return Err(
        fmt::format("no source supplied blocks {} to {} ({}); pass a node that has them to --from",
                    range.first, range.last, errors));
}

}  // namespace otento::archiver
