#include <tools/archive/segment_reader.hpp>

#include <common/base/rlp.hpp>
#include <common/crypto/precompiles.hpp>
#include <tools/archive/damage.hpp>

#include <fmt/core.h>

#include <algorithm>

namespace otento::archive {

Result<SegmentBlocks, std::string> check_segment(const Segment& segment, Bytes file, uint64_t next,
                                                 const std::optional<Hash>& parent,
                                                 const BlockVisitor& each) {
    SegmentBlocks out{.first = next, .last = next, .hash = {}, .file = std::move(file), .begin = 0};
    // Segments may overlap, so skip the blocks before `next`.
    rlp::Reader known(out.file);
    for (uint64_t number = segment.first; number < next; ++number) {
        if (const auto skipped = known.read_raw(); !skipped) {
            return Err(
                fmt::format("block {} cannot be decoded: {}", number, to_string(skipped.error())));
        }
    }
    out.begin = out.file.size() - known.rest().size();
    TRY_VOID(
        check_blocks(out.blocks(), next, parent, [&](const CheckedBlock& block, BytesView encoded) {
            out.last = block.header.number;
            out.hash = block.hash;
            return !each || each(block, encoded);
        }));
    if (out.last != segment.last ||
        !equal(BytesView(out.hash).first(segment.hash_prefix.size()), segment.hash_prefix)) {
        return Err(fmt::format(
            "the archive file ends with a block (number {}) that does not match the file name",
            out.last));
    }
    return out;
}

ToolResult<std::optional<SegmentBlocks>> SegmentReader::read(const BlockVisitor& each) {
    for (;;) {
        const auto at = std::ranges::lower_bound(catalog_.segments, next_, {}, &Segment::last);
        if (at == catalog_.segments.end()) {
            return std::optional<SegmentBlocks>();
        }
        const Segment segment = *at;
        TRY(auto file, fetch(segment));
        if (!file) {
            continue;
        }
        const ManifestEntry* const listed = catalog_.find(segment);
        auto run =
            listed != nullptr && crypto::sha256(*file) != listed->sha256
                ? Err(std::string("the file is damaged: its SHA-256 does not match the manifest"))
                : check_segment(segment, *std::move(file), next_, parent_, each);
        if (!run) {
            return Err(damage(store_, segment, run.error()));
        }
        next_ = run->last + 1;
        parent_ = run->hash;
        return std::optional(*std::move(run));
    }
}

ToolResult<std::optional<Bytes>> SegmentReader::fetch(const Segment& segment) {
    TRY(auto file, store_.read(segment.name()));
    if (file) {
        return file;
    }
    TRY(auto now, read_catalog(store_));
    if (!now || std::ranges::find(now->segments, segment) != now->segments.end() ||
        now->head().value_or(0) < segment.last) {
        return Err(
            damage(store_, segment,
                   "the file is missing from the archive, and no other file has its blocks"));
    }
    catalog_ = *std::move(now);
    return std::optional<Bytes>();
}

ToolResult<std::optional<CheckedBlock>> read_block(ObjectStore& store, Catalog catalog,
                                                   uint64_t number) {
    std::optional<CheckedBlock> out;
    TRY_VOID(
        SegmentReader(store, catalog, number).read([&out](const CheckedBlock& block, BytesView) {
            if (!out) {
                out = block;
            }
            return true;
        }));
    return out;
}

ToolResult<Hash> read_head_hash(ObjectStore& store, const Catalog& catalog) {
    if (catalog.segments.empty()) {
        return catalog.identity.genesis;
    }
    if (const ManifestEntry* const listed = catalog.find(catalog.segments.back())) {
        return listed->hash;
    }
    TRY(const auto block, read_block(store, catalog, catalog.segments.back().last));
    ASSERT(block.has_value());  // read_block() fails if a block of the catalog has disappeared.
    return block->hash;
}

}  // namespace otento::archive
