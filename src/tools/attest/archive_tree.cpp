#include <tools/attest/archive_tree.hpp>

#include <tools/archive/segment_reader.hpp>
#include <tools/attest/error_codes.hpp>
#include <tools/tool_error/error_codes.hpp>

#include <fmt/core.h>

namespace otento::attest {
namespace {

constexpr unsigned TILE_LEVEL = 8;
constexpr uint64_t TILE_BLOCKS = uint64_t{1} << TILE_LEVEL;
/// Number of recent tiles that stay in memory. Each takes 16 kB.
constexpr size_t TILES_KEPT = 16;

/// Returns the hashes of the blocks in the reader's next file, or none after the last file.
ToolResult<std::vector<Hash>> read_hashes(archive::SegmentReader& reader) {
    std::vector<Hash> out;
    TRY_VOID(reader.read([&out](const archive::CheckedBlock& block, BytesView) {
        out.push_back(block.hash);
        return true;
    }));
    return out;
}

}  // namespace

void ArchiveTree::append(const Hash& block_hash) {
    tlog::MemoryTree& tile = tiles_[size_ / TILE_BLOCKS];
    tile.append(tlog::leaf_hash(block_hash));
    genesis_ = size_ == 0 ? block_hash : genesis_;
    head_ = block_hash;
    if (++size_ % TILE_BLOCKS == 0) {
        const auto tile_root = tile.subtree(TILE_LEVEL, 0);
        ASSERT(tile_root.has_value());
        upper_.append(*tile_root);
        while (tiles_.size() > TILES_KEPT) {
            tiles_.erase(tiles_.begin());
        }
    }
}

ToolResult<void> ArchiveTree::update(const std::function<bool()>& stop) {
    TRY(auto catalog, archive::read_catalog(store_));
    const auto head = catalog ? catalog->head() : std::nullopt;
    if (const uint64_t archived = head ? *head + 1 : 0; archived < size_) {
        return tool_failure(ATTEST_HISTORY_TRUNCATED,
                            fmt::format("the archive {} had {} blocks, but now it has only {}",
                                        store_.name(), size_, archived));
    }
    if (!catalog) {
        return {};
    }
    catalog_ = *std::move(catalog);
    archive::SegmentReader blocks(store_, catalog_, size_,
                                  size_ == 0 ? std::nullopt : std::optional(head_));
    while (!stop || !stop()) {
        TRY(const auto hashes, read_hashes(blocks));
        if (hashes.empty()) {
            return {};
        }
        for (const Hash& hash : hashes) {
            append(hash);
        }
    }
    return tool_failure(tool_error::TOOL_INTERRUPTED, "a signal stopped the publisher");
}

ToolResult<void> ArchiveTree::load_tile_of(uint64_t size) {
    const uint64_t index = size / TILE_BLOCKS;
    if (size % TILE_BLOCKS == 0 || tiles_.contains(index)) {
        return {};
    }
    tlog::MemoryTree tile;
    archive::SegmentReader blocks(store_, catalog_, index * TILE_BLOCKS);
    for (bool more = true; more && tile.size() < TILE_BLOCKS;) {
        TRY(const auto hashes, read_hashes(blocks));
        more = !hashes.empty();
        for (size_t i = 0; i < hashes.size() && tile.size() < TILE_BLOCKS; ++i) {
            tile.append(tlog::leaf_hash(hashes[i]));
        }
    }
    if (tile.subtree(TILE_LEVEL, 0) != upper_.subtree(0, index)) {
        return tool_failure(
            ATTEST_HISTORY_REWRITTEN,
            fmt::format("blocks {} to {} of the archive {} have changed since the publisher read "
                        "them",
                        index * TILE_BLOCKS, (index + 1) * TILE_BLOCKS - 1, store_.name()));
    }
    tiles_.emplace(index, std::move(tile));
    return {};
}

tlog::SubtreeReader ArchiveTree::reader() const {
    return [this](unsigned level, uint64_t index) -> std::optional<Hash> {
        if (level >= TILE_LEVEL) {
            return upper_.subtree(level - TILE_LEVEL, index);
        }
        const uint64_t per_tile = TILE_BLOCKS >> level;
        const auto tile = tiles_.find(index / per_tile);
        return tile == tiles_.end() ? std::nullopt : tile->second.subtree(level, index % per_tile);
    };
}

ToolResult<Hash> ArchiveTree::root(uint64_t size) {
    ASSERT(size <= size_);
    TRY_VOID(load_tile_of(size));
    const auto out = tlog::compute_root(size, reader());
    ASSERT(out.has_value());
    return *out;
}

ToolResult<tlog::Path> ArchiveTree::prove_consistency(uint64_t old_size, uint64_t new_size) {
    ASSERT(old_size <= new_size);
    ASSERT(new_size <= size_);
    TRY_VOID(load_tile_of(old_size));
    TRY_VOID(load_tile_of(new_size));
    auto out = tlog::prove_consistency(old_size, new_size, reader());
    ASSERT(out.has_value());
    return *std::move(out);
}

}  // namespace otento::attest
