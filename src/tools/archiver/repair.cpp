#include <tools/archiver/repair.hpp>

#include <common/crypto/precompiles.hpp>
#include <tools/archive/damage.hpp>
#include <tools/archive/rules_file.hpp>
#include <tools/archive/segment_reader.hpp>
#include <tools/archiver/block_fetcher.hpp>
#include <tools/archiver/error_codes.hpp>
#include <tools/archiver/genesis_document.hpp>
#include <tools/tool_error/error_codes.hpp>

#include <fmt/core.h>

#include <algorithm>
#include <map>

namespace otento::archiver {
namespace {

using archive::Catalog;
using archive::ManifestEntry;
using archive::Segment;

Err<ToolError> cannot_repair(const archive::ObjectStore& store, std::string_view reason,
                             const ErrorCode& code = ARCHIVE_REPAIR_FAILED) {
    return tool_failure(code, fmt::format("cannot repair {}: {}", store.name(), reason));
}

/// Returns the source node's genesis hash. Fails unless that node has the archive's newest block.
Result<Hash, std::string> match_source(follow::Source& source, const Catalog& catalog) {
    const auto newest = catalog.newest_file();
    const uint64_t number = newest ? newest->last : 0;
    const auto ledger = source.ledger();
    const auto last = ledger ? source.header(number) : Err(ledger.error());
    if (!last) {
        return Err(last.error().text);
    }
    if (!*last) {
        return Err(fmt::format("{} does not have block {}", source.endpoint(), number));
    }
    if (newest && !newest->ends_with((*last)->hash)) {
        return Err(fmt::format("{} has a different block {}", source.endpoint(), number));
    }
    // The block files count more than the archive's identity file, which may be what is damaged.
    const auto check =
        sources::check_source({source.endpoint(), *ledger},
                              newest ? sources::LedgerIdentity{} : catalog.identity.ledger());
    if (check.is_foreign()) {
        return Err(check.problem);
    }
    return *ledger->genesis;
}

/// Holds the state of one call to repair().
class Repair {
  public:
    Repair(archive::ObjectStore& store, const RepairOptions& options)
        : store_(store), options_(options) {}

    ToolResult<void> run(std::span<const std::unique_ptr<follow::Source>> sources) {
        TRY_VOID(open());
        TRY_VOID(choose_sources(sources));
        TRY_VOID(repair_named_files());
        TRY_VOID(fill_gaps());
        TRY(const Hash genesis_sha256, repair_genesis_and_identity());
        TRY_VOID(repair_rules());
        return repair_manifest(genesis_sha256);
    }

  private:
    struct IntactFile {
        ManifestEntry listed;
        Hash parent;  ///< Parent hash of the file's first block.
    };

    ToolResult<void> open() {
        const auto identity = archive::read_identity(store_);
        if (!identity && !archive::is_damage(identity.error())) {
            return Err(identity.error());
        }
        identity_ = identity.value_or(std::nullopt);
        TRY_VOID(rescan());
        if (!identity_ && !catalog_.newest_file()) {
            return cannot_repair(store_,
                                 "there is no archive here; run the command without "
                                 "--repair to create one",
                                 archive::ARCHIVE_NOT_FOUND);
        }
        return {};
    }

    ToolResult<void> rescan() {
        TRY(catalog_, archive::scan_files(store_, identity_.value_or(archive::ChainIdentity{})));
        return {};
    }

    ToolResult<void> choose_sources(std::span<const std::unique_ptr<follow::Source>> all) {
        std::string errors;
        for (const auto& source : all) {
            const auto genesis = match_source(*source, catalog_);
            if (genesis) {
                genesis_hash_ = *genesis;
                sources_.push_back(source.get());
            } else {
                errors += (errors.empty() ? "" : "; ") + genesis.error();
            }
        }
        if (sources_.empty()) {
            return cannot_repair(store_, fmt::format("no source has the archived chain ({}); pass "
                                                     "an up-to-date node of this chain to --from",
                                                     errors));
        }
        return {};
    }

    ToolResult<void> check_stop() const {
        if (options_.stop && options_.stop()) {
            return cannot_repair(store_, "interrupted; run the same command again to continue",
                                 tool_error::TOOL_INTERRUPTED);
        }
        return {};
    }

    ToolResult<void> write(const std::string& file, BytesView content) {
        TRY_VOID(store_.replace(file, content));
        if (options_.repaired) {
            options_.repaired(file);
        }
        return {};
    }

    ToolResult<FetchedBlocks> fetch(const archive::BlockRange& range, BytesView last_hash) {
        TRY_VOID(check_stop());
        auto blocks = fetch_blocks(sources_, range, last_hash);
        if (!blocks) {
            return cannot_repair(store_, blocks.error());
        }
        return *std::move(blocks);
    }

    /// Writes `count` of the fetched `blocks`, starting at position `index`, to the archive as one
    /// file.
    /// @param first  Number of the first block in `blocks`.
    ToolResult<void> write_blocks(const FetchedBlocks& blocks, uint64_t first, size_t index,
                                  size_t count) {
        const uint64_t begin = index == 0 ? 0 : blocks.ends[index - 1];
        const size_t last = index + count - 1;
        const BytesView content =
            BytesView(blocks.encoded).subspan(begin, blocks.ends[last] - begin);
        const Segment segment{
            .first = first + index,
            .last = first + last,
            .hash_prefix = FixedBytes<8>::from(BytesView(blocks.hashes[last]).first(8)),
            .bytes = content.size()};
        TRY_VOID(write(segment.name(), content));
        intact_[segment.name()] = {.listed = {.segment = segment,
                                              .sha256 = crypto::sha256(content),
                                              .hash = blocks.hashes[last]},
                                   .parent = index == 0 ? blocks.parent : blocks.hashes[index - 1]};
        return {};
    }

    /// Fetches the blocks of a damaged or missing archive file from a node, and writes the file
    /// under its old name, which a running archiver may still refer to.
    ToolResult<void> refetch(const Segment& segment) {
        TRY(const auto blocks,
            fetch({.first = segment.first, .last = segment.last}, segment.hash_prefix));
        return write_blocks(blocks, segment.first, 0, blocks.hashes.size());
    }

    /// Reads a file and replaces it if it is damaged. The file's content decides, because the
    /// manifest's checksum may itself be damaged. Returns null if an archiver has just merged the
    /// file into another one.
    ToolResult<const IntactFile*> ensure_intact(const Segment& segment) {
        const std::string name = segment.name();
        if (intact_.contains(name)) {
            return &intact_.at(name);
        }
        TRY_VOID(check_stop());
        TRY(auto content, store_.read(name));
        if (!content) {
            return nullptr;
        }
        IntactFile file{
            .listed = {.segment = segment, .sha256 = crypto::sha256(*content), .hash = {}},
            .parent = {}};
        file.listed.segment.bytes = content->size();
        const auto checked =
            archive::check_segment(segment, *std::move(content), segment.first, {},
                                   [&](const archive::CheckedBlock& block, BytesView) {
                                       if (block.header.number == segment.first) {
                                           file.parent = block.header.parent_hash;
                                       }
                                       return true;
                                   });
        if (checked) {
            file.listed.hash = checked->hash;
            intact_[name] = file;
        } else {
            TRY_VOID(refetch(segment));
        }
        return &intact_.at(name);
    }

    /// Checks each block file that exists in the archive or that the manifest lists, and rewrites
    /// it if it is damaged or missing.
    ToolResult<void> repair_named_files() {
        for (const auto* const files : {&catalog_.segments, &catalog_.extra_segments}) {
            for (const Segment& segment : *files) {
                TRY_VOID(ensure_intact(segment));
            }
        }
        if (!catalog_.manifest) {
            return {};
        }
        const auto gaps = catalog_.missing_blocks();
        for (const ManifestEntry& listed : catalog_.manifest->segments) {
            const auto overlaps = [&listed](const archive::BlockRange& gap) {
                return gap.first <= listed.segment.last && listed.segment.first <= gap.last;
            };
            if (std::ranges::any_of(gaps, overlaps)) {
                TRY_VOID(refetch(listed.segment));
            }
        }
        return {};
    }

    /// Fetches the blocks that are missing from the archive and belong to no file in the manifest.
    /// Each gap is filled backwards, so that every batch can be checked against the parent hash of
    /// the block after it before the batch is written.
    ToolResult<void> fill_gaps() {
        TRY_VOID(rescan());
        for (const archive::BlockRange& gap : catalog_.missing_blocks()) {
            const auto following =
                std::ranges::find(catalog_.extra_segments, gap.last + 1, &Segment::first);
            TRY(const IntactFile* const file, following == catalog_.extra_segments.end()
                                                  ? ToolResult<const IntactFile*>(nullptr)
                                                  : ensure_intact(*following));
            if (file == nullptr) {
                return files_changed();
            }
            Hash expected = file->parent;
            for (uint64_t end = gap.last + 1; end > gap.first;) {
                const uint64_t last = end - 1;
                const uint64_t first = std::max(gap.first, last - last % archive::WINDOW_BLOCKS);
                TRY(const auto blocks, fetch({.first = first, .last = last}, expected));
                TRY_VOID(write_window(blocks, first));
                expected = blocks.parent;
                end = first;
            }
        }
        return {};
    }

    /// Writes fetched blocks to the archive, split into files as the archiver would split them. The
    /// blocks must lie within one aligned range of WINDOW_BLOCKS blocks.
    ToolResult<void> write_window(const FetchedBlocks& blocks, uint64_t first) {
        for (size_t index = 0; index < blocks.ends.size();) {
            const uint64_t begin = index == 0 ? 0 : blocks.ends[index - 1];
            std::vector<uint64_t> ends;
            for (const uint64_t end : std::span(blocks.ends).subspan(index)) {
                ends.push_back(end - begin);
            }
            const size_t count = archive::segment_length(first + index, ends);
            TRY_VOID(write_blocks(blocks, first, index, count));
            index += count;
        }
        return {};
    }

    Err<ToolError> files_changed() const {
        return cannot_repair(store_,
                             "the archive's files changed during the repair; stop the archiver and "
                             "run the same command again");
    }

    /// Parses a genesis document. Returns nothing unless it produces the chain's genesis block.
    std::optional<GenesisDocument> accept_genesis(std::string_view text) const {
        auto document = read_genesis_document(text, archive::GENESIS_FILE);
        return document && document->identity.genesis == genesis_hash_
                   ? std::optional(*std::move(document))
                   : std::nullopt;
    }

    /// Returns the genesis document of --genesis, or else that of a source.
    ToolResult<std::optional<GenesisDocument>> replacement_genesis() const {
        if (!options_.genesis.empty()) {
            auto document = accept_genesis(options_.genesis);
            // The genesis hash does not cover the chain ID.
            if (!document || (identity_ && identity_->genesis == genesis_hash_ &&
                              *identity_ != document->identity)) {
                return cannot_repair(store_,
                                     "the file named by --genesis is not this chain's genesis "
                                     "document; use geth/genesis.json of a node");
            }
            return document;
        }
        for (follow::Source* const source : sources_) {
            const auto text = source->genesis_document();
            if (auto document = text && *text ? accept_genesis(**text) : std::nullopt) {
                return document;
            }
        }
        return std::optional<GenesisDocument>();
    }

    /// Returns the SHA-256 of the intact genesis document.
    ToolResult<Hash> repair_genesis_and_identity() {
        const auto stored = archive::read_genesis_file(store_, catalog_);
        if (!stored && !archive::is_damage(stored.error())) {
            return Err(stored.error());
        }
        auto document = stored ? accept_genesis(as_text(*stored)) : std::nullopt;
        Bytes content = document ? *stored : Bytes{};
        // Without the manifest's checksum, damage to the fork schedule would go unnoticed.
        if (!document || !catalog_.manifest) {
            TRY(auto replacement, replacement_genesis());
            if (replacement && replacement->text != as_text(content)) {
                document = std::move(replacement);
                content = to_bytes(bytes_of(document->text));
                TRY_VOID(write(archive::GENESIS_FILE, content));
            }
        }
        if (!document) {
            return cannot_repair(
                store_, fmt::format("{} is damaged and no source serves the genesis document; pass "
                                    "a node's geth/genesis.json with --genesis",
                                    archive::GENESIS_FILE));
        }
        if (identity_ != document->identity) {
            TRY_VOID(write(archive::IDENTITY_FILE,
                           bytes_of(archive::print_identity(document->identity))));
        }
        return crypto::sha256(content);
    }

    /// Rewrites a damaged rules.json. A missing one is not damage, because older archives have
    /// none.
    ToolResult<void> repair_rules() {
        const auto stored = archive::read_rules_file(store_);
        if (stored) {
            return {};
        }
        if (!archive::is_damage(stored.error())) {
            return Err(stored.error());
        }
        TRY(const auto document, replacement_genesis());
        if (!document) {
            return cannot_repair(
                store_, fmt::format("{} is damaged and no source serves the genesis document; pass "
                                    "a node's geth/genesis.json with --genesis",
                                    archive::RULES_FILE));
        }
        return write(archive::RULES_FILE, bytes_of(archive::print_rules_file(document->rules)));
    }

    /// Sets the manifest's cluster generation and members from the source node that reports the
    /// highest generation. Every restore or recovery increases that number.
    ToolResult<void> fetch_generation(archive::Manifest& manifest) const {
        for (follow::Source* const source : sources_) {
            const auto reported = source->identity();
            if (!reported) {
                return cannot_repair(store_, reported.error().text);
            }
            const uint64_t generation =
                std::min(reported->generation.value_or(0), archive::GENERATION_MAX);
            if (generation > manifest.generation ||
                (generation == manifest.generation && manifest.members.empty())) {
                manifest.generation = generation;
                manifest.members = source->members()
                                       .value_or(std::nullopt)
                                       .value_or(std::vector<archive::NodeKey>{});
            }
        }
        return {};
    }

    ToolResult<void> repair_manifest(const Hash& genesis_sha256) {
        TRY_VOID(rescan());
        const auto is_correct = [this](const ManifestEntry& listed) {
            const auto file = intact_.find(listed.segment.name());
            return file == intact_.end() || file->second.listed == listed;
        };
        const std::optional<archive::Manifest>& old = catalog_.manifest;
        if (old && old->genesis_sha256 == genesis_sha256 &&
            std::ranges::all_of(old->segments, is_correct)) {
            return {};
        }
        if (!catalog_.missing_blocks().empty()) {
            return files_changed();
        }
        archive::Manifest manifest = old.value_or(archive::Manifest{});
        manifest.genesis_sha256 = genesis_sha256;
        manifest.segments.clear();
        for (const Segment& segment : catalog_.segments) {
            TRY(const IntactFile* const file, ensure_intact(segment));
            if (file == nullptr) {
                return files_changed();
            }
            manifest.segments.push_back(file->listed);
        }
        TRY_VOID(fetch_generation(manifest));
        return write(archive::MANIFEST_FILE, bytes_of(archive::print_manifest(manifest)));
    }

    archive::ObjectStore& store_;
    const RepairOptions& options_;
    /// Content of ledger.json; empty if that file is missing or damaged.
    std::optional<archive::ChainIdentity> identity_;
    Catalog catalog_;
    /// The nodes that have the archived chain and can therefore supply blocks for the repair.
    std::vector<follow::Source*> sources_;
    Hash genesis_hash_;
    /// Files that are known to be intact, by file name.
    std::map<std::string, IntactFile> intact_;
};

}  // namespace

ToolResult<archive::VerifyReport> repair(archive::ObjectStore& store,
                                         std::span<const std::unique_ptr<follow::Source>> sources,
                                         const RepairOptions& options) {
    TRY_VOID(Repair(store, options).run(sources));
    auto report = archive::verify(store);
    if (!report && archive::is_damage(report.error())) {
        return cannot_repair(
            store,
            fmt::format("the archive holds intact files of different chains, and a repair never "
                        "replaces those. Remove the file of the wrong chain first. {}",
                        report.error().text));
    }
    return report;
}

}  // namespace otento::archiver
