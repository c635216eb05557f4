#include <tools/archive/damage.hpp>

#include <common/crypto/precompiles.hpp>

#include <fmt/core.h>

#include <algorithm>

namespace otento::archive {
namespace {

/// Maximum number of missing block ranges that one message lists.
constexpr size_t LISTED_RANGES_MAX = 8;

std::string describe_ranges(const std::vector<BlockRange>& ranges) {
    std::string out;
    for (size_t i = 0; i < std::min(ranges.size(), LISTED_RANGES_MAX); ++i) {
        out += fmt::format("{}{} to {}", i == 0 ? "" : ", ", ranges[i].first, ranges[i].last);
    }
    if (ranges.size() > LISTED_RANGES_MAX) {
        out += fmt::format(" and {} more ranges", ranges.size() - LISTED_RANGES_MAX);
    }
    return out;
}

}  // namespace

ToolError damage(const ObjectStore& store, std::string_view problem) {
    return {.code = ARCHIVE_DAMAGED,
            .text = fmt::format("{0}: {1}; to repair the archive from running nodes, run 'otento "
                                "archive --repair --from URL --to {0}'",
                                store.name(), problem)};
}

ToolError damage(const ObjectStore& store, const Segment& file, std::string_view problem) {
    return damage(store, fmt::format("{}: {}", file.name(), problem));
}

ToolResult<void> check_file_list(const ObjectStore& store, const Catalog& catalog) {
    if (const auto missing = catalog.missing_blocks(); !missing.empty()) {
        return Err(damage(store, fmt::format("blocks {} are missing", describe_ranges(missing))));
    }
    if (!catalog.manifest) {
        return {};
    }
    const std::vector<ManifestEntry>& listed = catalog.manifest->segments;
    for (const Segment& file : catalog.segments) {
        const auto entry = std::ranges::lower_bound(
            listed, file.first, {}, [](const ManifestEntry& one) { return one.segment.first; });
        if (entry != listed.end() && entry->segment.bytes != file.bytes &&
            entry->segment.name() == file.name()) {
            return Err(damage(store, file,
                              fmt::format("the file has {} bytes, but the manifest lists {}",
                                          file.bytes, entry->segment.bytes)));
        }
    }
    return {};
}

ToolResult<void> check_manifest(const ObjectStore& store, const Catalog& catalog) {
    if (catalog.manifest) {
        return {};
    }
    return Err(damage(
        store, fmt::format("{} {}", MANIFEST_FILE, catalog.manifest_error.value_or("is missing"))));
}

ToolResult<Bytes> read_genesis_file(ObjectStore& store, const Catalog& catalog) {
    TRY(auto content, store.read(GENESIS_FILE));
    if (!content) {
        return Err(damage(store, fmt::format("{} is missing", GENESIS_FILE)));
    }
    if (catalog.manifest && crypto::sha256(*content) != catalog.manifest->genesis_sha256) {
        return Err(damage(
            store,
            fmt::format("{} is damaged: its SHA-256 does not match the manifest", GENESIS_FILE)));
    }
    return *std::move(content);
}

}  // namespace otento::archive
