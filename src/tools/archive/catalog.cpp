#include <tools/archive/catalog.hpp>

#include <tools/archive/damage.hpp>
#include <tools/archive/error_codes.hpp>

#include <fmt/core.h>

#include <algorithm>
#include <utility>

namespace otento::archive {
namespace {

/// Maximum number of times that the block files are listed. A listing is not atomic, so it can miss
/// a file that an archiver creates or merges at that moment. A gap counts as real when two
/// consecutive listings show it, or when this limit is reached.
constexpr int LISTINGS_MAX = 4;

ToolError newer_format(const ObjectStore& store, const char* file, const std::string& error) {
    return {.code = ARCHIVE_FORMAT_UNSUPPORTED,
            .text = fmt::format("{}: {} {}", store.name(), file, error)};
}

ToolResult<std::vector<Segment>> list_block_files(ObjectStore& store) {
    TRY(const auto files, store.list(BLOCKS_FOLDER));
    std::vector<Segment> out;
    for (const StoredFile& file : files) {
        if (const auto segment = parse_segment(file.name, file.bytes)) {
            out.push_back(*segment);
        }
    }
    return out;
}

}  // namespace

void Catalog::add(std::span<const Segment> more) {
    std::vector<Segment> all = std::move(segments);
    all.insert(all.end(), extra_segments.begin(), extra_segments.end());
    all.insert(all.end(), more.begin(), more.end());
    segments = select_contiguous(all);
    extra_segments.clear();
    std::ranges::copy_if(all, std::back_inserter(extra_segments), [this](const Segment& segment) {
        const auto at = std::ranges::lower_bound(segments, segment.first, {}, &Segment::first);
        return at == segments.end() || *at != segment;
    });
}

const ManifestEntry* Catalog::find(const Segment& segment) const noexcept {
    if (!manifest) {
        return nullptr;
    }
    const auto found =
        std::ranges::lower_bound(manifest->segments, segment.first, {},
                                 [](const ManifestEntry& one) { return one.segment.first; });
    return found != manifest->segments.end() && found->segment == segment ? &*found : nullptr;
}

std::optional<Segment> Catalog::newest_file() const {
    std::optional<Segment> out;
    const auto consider = [&out](const Segment& segment) {
        if (!out || segment.last > out->last) {
            out = segment;
        }
    };
    if (!segments.empty()) {
        consider(segments.back());
    }
    std::ranges::for_each(extra_segments, consider);
    if (manifest && !manifest->segments.empty()) {
        consider(manifest->segments.back().segment);
    }
    return out;
}

std::vector<BlockRange> Catalog::missing_blocks() const {
    uint64_t next = segments.empty() ? 0 : segments.back().last + 1;
    std::vector<Segment> later;
    std::ranges::copy_if(extra_segments, std::back_inserter(later),
                         [next](const Segment& segment) { return segment.last >= next; });
    std::ranges::sort(later, {}, &Segment::first);
    std::vector<BlockRange> out;
    for (const Segment& segment : later) {
        if (segment.first > next) {
            out.push_back({.first = next, .last = segment.first - 1});
        }
        next = std::max(next, segment.last + 1);
    }
    if (const auto newest = newest_file(); newest && newest->last >= next) {
        out.push_back({.first = next, .last = newest->last});
    }
    return out;
}

ToolResult<std::optional<ChainIdentity>> read_identity(ObjectStore& store) {
    TRY(const auto content, store.read(IDENTITY_FILE));
    if (!content) {
        return std::optional<ChainIdentity>();
    }
    const auto identity = parse_identity(as_text(*content));
    if (!identity) {
        return Err(has_newer_format(as_text(*content))
                       ? newer_format(store, IDENTITY_FILE, identity.error())
                       : damage(store, fmt::format("{} {}", IDENTITY_FILE, identity.error())));
    }
    return std::optional(*identity);
}

ToolResult<Catalog> scan_files(ObjectStore& store, const ChainIdentity& identity) {
    Catalog out{.identity = identity};
    TRY(const auto content, store.read(MANIFEST_FILE));
    if (content) {
        auto manifest = parse_manifest(as_text(*content));
        if (manifest) {
            out.manifest = *std::move(manifest);
        } else if (has_newer_format(as_text(*content))) {
            return Err(newer_format(store, MANIFEST_FILE, manifest.error()));
        } else {
            out.manifest_error = manifest.error();
        }
    }
    std::vector<BlockRange> missing;
    for (int listing = 0; listing < LISTINGS_MAX; ++listing) {
        TRY(const auto files, list_block_files(store));
        out.segments.clear();
        out.extra_segments.clear();
        out.add(files);
        const auto before = std::exchange(missing, out.missing_blocks());
        if (missing.empty() || missing == before) {
            break;
        }
    }
    return out;
}

ToolResult<std::optional<Catalog>> read_catalog(ObjectStore& store) {
    TRY(auto identity, read_identity(store));
    if (!identity) {
        TRY(const auto files, list_block_files(store));
        if (files.empty()) {
            return std::optional<Catalog>();
        }
        TRY(identity, read_identity(store));  // An archiver may have started since the first read.
    }
    if (!identity) {
        return Err(damage(store, fmt::format("{} is missing", IDENTITY_FILE)));
    }
    TRY(auto catalog, scan_files(store, *identity));
    return std::optional(std::move(catalog));
}

ToolResult<ArchiveSummary> summarize(const ObjectStore& store, const Catalog& catalog) {
    if (catalog.manifest_error) {
        TRY_VOID(check_manifest(store, catalog));
    }
    TRY_VOID(check_file_list(store, catalog));
    ArchiveSummary out{
        .identity = catalog.identity, .head = catalog.head().value_or(0), .members = {}};
    if (catalog.manifest) {
        out.members = catalog.manifest->members;
        out.generation = catalog.manifest->generation;
    }
    return out;
}

ToolResult<std::optional<ArchiveSummary>> read_summary(ObjectStore& store) {
    TRY(const auto catalog, read_catalog(store));
    if (!catalog) {
        return std::optional<ArchiveSummary>();
    }
    TRY(auto summary, summarize(store, *catalog));
    return std::optional(std::move(summary));
}

}  // namespace otento::archive
