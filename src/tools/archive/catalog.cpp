#include <tools/archive/catalog.hpp>

#include <tools/archive/damage.hpp>

#include <fmt/core.h>

#include <algorithm>
#include <utility>

namespace otento::archive {
namespace {

/// A listing is not atomic: it can miss a file that an archiver creates or merges at that moment.
/// A gap counts when two listings in a row show it, or after this many listings.
constexpr int LISTINGS_MAX = 4;

PlaceFailure newer_format(const Place& place, const char* file, const std::string& error) {
    return {.text = fmt::format("{}: {} {}", place.name(), file, error)};
}

PlaceResult<std::vector<Piece>> list_block_files(Place& place) {
    TRY(const auto files, place.list(BLOCKS_FOLDER));
    std::vector<Piece> out;
    for (const StoredFile& file : files) {
        if (const auto piece = parse_piece(file.name, file.bytes)) {
            out.push_back(*piece);
        }
    }
    return out;
}

}  // namespace

void Catalog::add(std::span<const Piece> more) {
    std::vector<Piece> all = std::move(pieces);
    all.insert(all.end(), others.begin(), others.end());
    all.insert(all.end(), more.begin(), more.end());
    pieces = arrange(all);
    others.clear();
    std::ranges::copy_if(all, std::back_inserter(others), [this](const Piece& piece) {
        const auto at = std::ranges::lower_bound(pieces, piece.first, {}, &Piece::first);
        return at == pieces.end() || *at != piece;
    });
}

const ListedPiece* Catalog::find(const Piece& piece) const noexcept {
    if (!manifest) {
        return nullptr;
    }
    const auto found = std::ranges::lower_bound(
        manifest->pieces, piece.first, {}, [](const ListedPiece& one) { return one.piece.first; });
    return found != manifest->pieces.end() && found->piece == piece ? &*found : nullptr;
}

std::optional<Piece> Catalog::newest_file() const {
    std::optional<Piece> out;
    const auto consider = [&out](const Piece& piece) {
        if (!out || piece.last > out->last) {
            out = piece;
        }
    };
    if (!pieces.empty()) {
        consider(pieces.back());
    }
    std::ranges::for_each(others, consider);
    if (manifest && !manifest->pieces.empty()) {
        consider(manifest->pieces.back().piece);
    }
    return out;
}

std::vector<BlockRange> Catalog::missing_blocks() const {
    uint64_t next = pieces.empty() ? 0 : pieces.back().last + 1;
    std::vector<Piece> later;
    std::ranges::copy_if(others, std::back_inserter(later),
                         [next](const Piece& piece) { return piece.last >= next; });
    std::ranges::sort(later, {}, &Piece::first);
    std::vector<BlockRange> out;
    for (const Piece& piece : later) {
        if (piece.first > next) {
            out.push_back({.first = next, .last = piece.first - 1});
        }
        next = std::max(next, piece.last + 1);
    }
    if (const auto newest = newest_file(); newest && newest->last >= next) {
        out.push_back({.first = next, .last = newest->last});
    }
    return out;
}

PlaceResult<std::optional<Mark>> read_mark(Place& place) {
    TRY(const auto content, place.read(MARK_FILE));
    if (!content) {
        return std::optional<Mark>();
    }
    const auto mark = parse_mark(as_text(*content));
    if (!mark) {
        return Err(has_newer_format(as_text(*content))
                       ? newer_format(place, MARK_FILE, mark.error())
                       : damage(place, fmt::format("{} {}", MARK_FILE, mark.error())));
    }
    return std::optional(*mark);
}

PlaceResult<Catalog> scan_files(Place& place, const Mark& mark) {
    Catalog out{.mark = mark};
    TRY(const auto content, place.read(MANIFEST_FILE));
    if (content) {
        auto manifest = parse_manifest(as_text(*content));
        if (manifest) {
            out.manifest = *std::move(manifest);
        } else if (has_newer_format(as_text(*content))) {
            return Err(newer_format(place, MANIFEST_FILE, manifest.error()));
        } else {
            out.manifest_error = manifest.error();
        }
    }
    std::vector<BlockRange> missing;
    for (int listing = 0; listing < LISTINGS_MAX; ++listing) {
        TRY(const auto files, list_block_files(place));
        out.pieces.clear();
        out.others.clear();
        out.add(files);
        const auto before = std::exchange(missing, out.missing_blocks());
        if (missing.empty() || missing == before) {
            break;
        }
    }
    return out;
}

PlaceResult<std::optional<Catalog>> read_catalog(Place& place) {
    TRY(auto mark, read_mark(place));
    if (!mark) {
        TRY(const auto files, list_block_files(place));
        if (files.empty()) {
            return std::optional<Catalog>();
        }
        TRY(mark, read_mark(place));  // An archiver may have started since the first read.
    }
    if (!mark) {
        return Err(damage(place, fmt::format("{} is missing", MARK_FILE)));
    }
    TRY(auto catalog, scan_files(place, *mark));
    return std::optional(std::move(catalog));
}

PlaceResult<ArchivedLedger> summarize(const Place& place, const Catalog& catalog) {
    if (catalog.manifest_error) {
        TRY_VOID(check_manifest(place, catalog));
    }
    TRY_VOID(check_file_list(place, catalog));
    ArchivedLedger out{.mark = catalog.mark, .head = catalog.head().value_or(0), .members = {}};
    if (catalog.manifest) {
        out.members = catalog.manifest->members;
        out.generation = catalog.manifest->generation;
    }
    return out;
}

PlaceResult<std::optional<ArchivedLedger>> find_ledger(Place& place) {
    TRY(const auto catalog, read_catalog(place));
    if (!catalog) {
        return std::optional<ArchivedLedger>();
    }
    TRY(auto ledger, summarize(place, *catalog));
    return std::optional(std::move(ledger));
}

}  // namespace otento::archive
