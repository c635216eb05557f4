#include <tools/archive/writer.hpp>

#include <common/base/hex.hpp>
#include <common/crypto/precompiles.hpp>
#include <tools/archive/damage.hpp>
#include <tools/archive/error_codes.hpp>

#include <fmt/core.h>

#include <algorithm>

namespace otento::archive {
namespace {

/// Limits how often a large archive manifest is rewritten: only after the block data written since
/// the last rewrite is this many times the manifest's size.
constexpr uint64_t BYTES_PER_MANIFEST_BYTE = 8;
/// An archive manifest below this size is rewritten after every merge of block files.
constexpr uint64_t SMALL_MANIFEST_BYTES = 64 << 10;

FixedBytes<8> hash_prefix_of(const Hash& hash) {
    return FixedBytes<8>::from(BytesView(hash).first(8));
}

/// Writes the documents of a new archive. ledger.json is written last, because the archive exists
/// as soon as that file does.
ToolResult<void> create_archive(ObjectStore& store, const ChainIdentity& identity,
                                const std::optional<std::string>& genesis) {
    if (!genesis) {
        return Err(ToolError{.code = ARCHIVE_GENESIS_REQUIRED,
                             .text =
                                 "cannot create the archive because the source does not serve its "
                                 "genesis document, which a restore needs; pass the file with "
                                 "--genesis, or add otento to --http.api on the source"});
    }
    TRY_VOID(store.create(GENESIS_FILE, bytes_of(*genesis)));
    TRY(const auto kept, store.read(GENESIS_FILE));
    if (!kept || as_text(*kept) != *genesis) {
        return Err(ToolError{
            .code = ARCHIVE_WRONG_CHAIN,
            .text = fmt::format("cannot create an archive in {} because it already contains a "
                                "different {}; choose another location or remove that file",
                                store.name(), GENESIS_FILE)});
    }
    const Manifest manifest{.genesis_sha256 = crypto::sha256(*kept)};
    TRY_VOID(store.create(MANIFEST_FILE, bytes_of(print_manifest(manifest))));
    TRY_VOID(store.create(IDENTITY_FILE, bytes_of(print_identity(identity))));
    return {};
}

ToolError archive_has_disappeared(const ObjectStore& store) {
    return {.code = ARCHIVE_NOT_FOUND,
            .text = fmt::format("{}: the archive has disappeared; check whether it was deleted or "
                                "its disk was unmounted",
                                store.name())};
}

}  // namespace

ToolResult<std::unique_ptr<Writer>> Writer::open(ObjectStore& store, const ChainIdentity& identity,
                                                 const std::optional<std::string>& genesis) {
    TRY(auto catalog, read_catalog(store));
    if (!catalog) {
        TRY_VOID(create_archive(store, identity, genesis));
        TRY(catalog, read_catalog(store));
    }
    if (!catalog) {
        return Err(archive_has_disappeared(store));
    }
    const auto check = sources::check_source(
        {"the archive " + store.name(), catalog->identity.ledger()}, identity.ledger());
    if (check.is_foreign()) {
        return tool_failure(ARCHIVE_WRONG_CHAIN, check.problem + "; choose another location");
    }
    Hash genesis_sha256;
    if (catalog->manifest) {
        genesis_sha256 = catalog->manifest->genesis_sha256;
    } else if (catalog->manifest_error) {
        return Err(check_manifest(store, *catalog).error());
    } else {
        TRY(const Bytes document, read_genesis_file(store, *catalog));
        genesis_sha256 = crypto::sha256(document);
    }
    std::unique_ptr<Writer> out(new Writer(store, *std::move(catalog), genesis_sha256));
    TRY_VOID(out->reset_from_store());
    return out;
}

ToolResult<void> Writer::reload() {
    TRY(auto catalog, read_catalog(store_));
    if (!catalog) {
        return Err(archive_has_disappeared(store_));
    }
    catalog_ = *std::move(catalog);
    merge_.reset();
    const std::vector<Segment>& segments = catalog_.segments;
    const std::optional<Manifest>& manifest = catalog_.manifest;
    manifest_outdated_ =
        !manifest || manifest->segments.size() != segments.size() ||
        (!segments.empty() && manifest->segments.back().segment != segments.back()) ||
        manifest->generation < generation_;
    if (manifest) {
        adopt_generation(*manifest);
    }
    return {};
}

void Writer::adopt_generation(const Manifest& manifest) {
    if (manifest.generation > generation_) {
        generation_ = manifest.generation;
        members_ = manifest.members;
    }
}

ToolResult<void> Writer::refresh_generation() {
    TRY(const auto content, store_.read(MANIFEST_FILE));
    if (!content) {
        return {};
    }
    // A damaged manifest must not stop a running archiver, whose next manifest replaces it.
    if (const auto manifest = parse_manifest(as_text(*content))) {
        adopt_generation(*manifest);
    }
    return {};
}

ToolResult<void> Writer::record_generation(uint64_t generation, std::vector<NodeKey> members) {
    if (generation > generation_) {
        generation_ = generation;
        members_ = std::move(members);
        manifest_outdated_ = true;
    }
    return write_manifest();
}

ToolResult<void> Writer::reset_from_store() {
    TRY_VOID(reload());
    pending_.clear();
    ends_.clear();
    hashes_.clear();
    tip_.reset();
    if (catalog_.manifest && members_.empty()) {
        members_ = catalog_.manifest->members;
    }
    if (!catalog_.segments.empty()) {
        SegmentReader reader(store_, catalog_, catalog_.segments.back().last);
        TRY(const auto run, reader.read());
        if (run) {
            tip_ = {.number = run->last, .hash = run->hash};
        }
    }
    return {};
}

ToolResult<std::optional<Hash>> Writer::hash_of(uint64_t number) {
    TRY(const auto block, read_block(store_, catalog_, number));
    return block ? std::optional(block->hash) : std::nullopt;
}

void Writer::add(const CheckedBlock& block, BytesView encoded) {
    append(pending_, encoded);
    ends_.push_back(pending_.size());
    hashes_.push_back(block.hash);
    tip_ = {.number = block.header.number, .hash = block.hash};
}

ToolResult<void> Writer::flush() {
    while (!hashes_.empty()) {
        const uint64_t first = tip_->number + 1 - hashes_.size();
        const size_t count = segment_length(first, ends_);
        const uint64_t bytes = ends_[count - 1];
        const Hash hash = hashes_[count - 1];
        TRY_VOID(write_segment({.first = first,
                                .last = first + count - 1,
                                .hash_prefix = hash_prefix_of(hash),
                                .bytes = bytes},
                               hash, BytesView(pending_).first(bytes)));
        pending_.erase(pending_.begin(), pending_.begin() + static_cast<ptrdiff_t>(bytes));
        ends_.erase(ends_.begin(), ends_.begin() + static_cast<ptrdiff_t>(count));
        hashes_.erase(hashes_.begin(), hashes_.begin() + static_cast<ptrdiff_t>(count));
        for (uint64_t& end : ends_) {
            end -= bytes;
        }
    }
    // If these blocks filled a gap, continue after the segments that follow it.
    return tip_ && catalog_.head() > tip_->number ? reset_from_store() : ToolResult<void>();
}

ToolResult<void> Writer::write_segment(const Segment& segment, const Hash& hash, BytesView blocks) {
    TRY(const bool created, store_.create(segment.name(), blocks));
    duplicate_write_ = duplicate_write_ || !created;
    bytes_written_ += blocks.size();
    bytes_since_manifest_ += blocks.size();
    manifest_outdated_ = true;
    new_entries_.push_back({.segment = segment, .sha256 = crypto::sha256(blocks), .hash = hash});

    catalog_.add({&segment, 1});
    return {};
}

ToolResult<bool> Writer::compact() {
    if (merge_) {
        TRY_VOID(continue_merge());
        return true;
    }
    if (manifest_is_due()) {
        TRY_VOID(write_manifest());
        return true;
    }
    if (const auto range = next_merge(catalog_.segments)) {
        merge_ = std::make_unique<Merge>(Merge{.range = *range, .catalog = catalog_});
        merge_->reader.emplace(store_, merge_->catalog, range->first);
        return true;
    }
    return remove_redundant_segment();
}

ToolResult<void> Writer::continue_merge() {
    auto run = merge_->reader->read();
    if (!run) {
        merge_.reset();
        return Err(std::move(run).error());
    }
    if (!*run || (*run)->last > merge_->range.last) {
        // Another writer has merged these segments in the meantime.
        duplicate_write_ = true;
        return reload();
    }
    append(merge_->blocks, (*run)->blocks());
    merge_->tip = {.number = (*run)->last, .hash = (*run)->hash};
    return merge_->tip->number == merge_->range.last ? finish_merge() : ToolResult<void>();
}

ToolResult<void> Writer::finish_merge() {
    const std::unique_ptr<Merge> merge = std::move(merge_);
    const Hash& hash = merge->tip->hash;
    return write_segment({.first = merge->range.first,
                          .last = merge->range.last,
                          .hash_prefix = hash_prefix_of(hash),
                          .bytes = merge->blocks.size()},
                         hash, merge->blocks);
}

bool Writer::manifest_is_due() const {
    if (!manifest_outdated_ || !catalog_.missing_blocks().empty()) {
        return false;
    }
    if (generation_ > (catalog_.manifest ? catalog_.manifest->generation : 0)) {
        return true;
    }
    const bool merged = !catalog_.extra_segments.empty();
    return merged && (manifest_bytes_ < SMALL_MANIFEST_BYTES ||
                      bytes_since_manifest_ >= BYTES_PER_MANIFEST_BYTE * manifest_bytes_);
}

ToolResult<std::optional<ManifestEntry>> Writer::describe(const Segment& segment) {
    if (const ManifestEntry* const listed = catalog_.find(segment)) {
        return std::optional(*listed);
    }
    const auto known = std::ranges::find(new_entries_, segment, &ManifestEntry::segment);
    if (known != new_entries_.end()) {
        return std::optional(*known);
    }
    TRY(auto file, store_.read(segment.name()));
    if (!file) {
        return std::optional<ManifestEntry>();
    }
    const Hash sha256 = crypto::sha256(*file);
    const auto run = check_segment(segment, *std::move(file), segment.first);
    if (!run) {
        return Err(damage(store_, segment, run.error()));
    }
    return std::optional(ManifestEntry{.segment = segment, .sha256 = sha256, .hash = run->hash});
}

ToolResult<std::optional<Manifest>> Writer::describe_all() {
    Manifest out{.genesis_sha256 = genesis_sha256_,
                 .segments = {},
                 .members = members_,
                 .generation = generation_};
    for (const Segment& segment : catalog_.segments) {
        TRY(const auto listed, describe(segment));
        if (!listed) {
            return std::optional<Manifest>();
        }
        out.segments.push_back(*listed);
    }
    return std::optional(std::move(out));
}

ToolResult<void> Writer::write_manifest() {
    if (!manifest_outdated_ || !catalog_.missing_blocks().empty()) {
        return {};
    }
    TRY_VOID(refresh_generation());
    TRY(auto manifest, describe_all());
    if (!manifest) {
        TRY_VOID(reload());
        TRY_VOID(check_file_list(store_, catalog_));
        TRY(manifest, describe_all());
    }
    if (!manifest) {
        return Err(ToolError{
            .code = ARCHIVE_UNAVAILABLE,
            .text = fmt::format(
                "{}: cannot update the manifest yet because another archiver is merging files",
                store_.name()),
            .temporary = true});
    }
    const std::string text = print_manifest(*manifest);
    TRY_VOID(store_.replace(MANIFEST_FILE, bytes_of(text)));
    catalog_.manifest = std::move(manifest);
    new_entries_.clear();
    manifest_outdated_ = false;
    manifest_bytes_ = text.size();
    bytes_since_manifest_ = 0;
    bytes_written_ += text.size();
    return {};
}

ToolResult<bool> Writer::remove_redundant_segment() {
    const auto removable = [this](const Segment& segment) {
        const auto larger =
            std::ranges::lower_bound(catalog_.segments, segment.last, {}, &Segment::last);
        return larger != catalog_.segments.end() && larger->contains(segment) &&
               catalog_.find(segment) == nullptr;
    };
    const auto found = std::ranges::find_if(catalog_.extra_segments, removable);
    if (found == catalog_.extra_segments.end()) {
        return false;
    }
    TRY_VOID(store_.remove(found->name()));
    catalog_.extra_segments.erase(found);
    return true;
}

}  // namespace otento::archive
