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

PlaceFailure damage(const Place& place, std::string_view problem) {
    return {.text = fmt::format("{0}: {1}; to repair the archive from running nodes, run 'otento "
                                "archive --repair --from URL --to {0}'",
                                place.name(), problem),
            .damaged = true};
}

PlaceFailure damage(const Place& place, const Piece& file, std::string_view problem) {
    return damage(place, fmt::format("{}: {}", file.name(), problem));
}

PlaceResult<void> check_file_list(const Place& place, const Catalog& catalog) {
    if (const auto missing = catalog.missing_blocks(); !missing.empty()) {
        return Err(damage(place, fmt::format("blocks {} are missing", describe_ranges(missing))));
    }
    if (!catalog.manifest) {
        return {};
    }
    const std::vector<ListedPiece>& listed = catalog.manifest->pieces;
    for (const Piece& file : catalog.pieces) {
        const auto entry = std::ranges::lower_bound(
            listed, file.first, {}, [](const ListedPiece& one) { return one.piece.first; });
        if (entry != listed.end() && entry->piece.bytes != file.bytes &&
            entry->piece.name() == file.name()) {
            return Err(damage(place, file,
                              fmt::format("the file has {} bytes, but the manifest lists {}",
                                          file.bytes, entry->piece.bytes)));
        }
    }
    return {};
}

PlaceResult<void> check_manifest(const Place& place, const Catalog& catalog) {
    if (catalog.manifest) {
        return {};
    }
    return Err(damage(
        place, fmt::format("{} {}", MANIFEST_FILE, catalog.manifest_error.value_or("is missing"))));
}

PlaceResult<Bytes> read_genesis_file(Place& place, const Catalog& catalog) {
    TRY(auto content, place.read(GENESIS_FILE));
    if (!content) {
        return Err(damage(place, fmt::format("{} is missing", GENESIS_FILE)));
    }
    if (catalog.manifest && crypto::sha256(*content) != catalog.manifest->genesis_sha256) {
        return Err(damage(
            place,
            fmt::format("{} is damaged: its SHA-256 is not that of the manifest", GENESIS_FILE)));
    }
    return *std::move(content);
}

}  // namespace otento::archive
