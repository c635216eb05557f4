#include <tools/archive/writer.hpp>

#include <common/base/hex.hpp>
#include <common/crypto/precompiles.hpp>
#include <tools/archive/damage.hpp>

#include <fmt/core.h>

#include <algorithm>

namespace otento::archive {
namespace {

/// A manifest is written when so many times its own size has been added since the last one.
constexpr uint64_t BYTES_PER_MANIFEST_BYTE = 8;
/// Smaller ones are written after every merge.
constexpr uint64_t SMALL_MANIFEST_BYTES = 64 << 10;

FixedBytes<8> tip_of(const Hash& hash) {
    return FixedBytes<8>::from(BytesView(hash).first(8));
}

/// Makes the documents of a new archive, the mark last: until then there is none.
PlaceResult<void> begin_archive(Place& place, const Mark& mark,
                                const std::optional<std::string>& genesis) {
    if (!genesis) {
        return Err(PlaceFailure{
            .text = "the source does not give the genesis document, and nothing can be restored "
                    "without it: name the file with --genesis, or serve the module otento there "
                    "(--http.api)"});
    }
    TRY_VOID(place.create(GENESIS_FILE, bytes_of(*genesis)));
    TRY(const auto kept, place.read(GENESIS_FILE));
    if (!kept || as_text(*kept) != *genesis) {
        return Err(
            PlaceFailure{.text = fmt::format(
                             "{} has no archive, but a {} of something else: take another place, "
                             "or remove it",
                             place.name(), GENESIS_FILE)});
    }
    const Manifest manifest{.genesis_sha256 = crypto::sha256(*kept)};
    TRY_VOID(place.create(MANIFEST_FILE, bytes_of(print_manifest(manifest))));
    TRY_VOID(place.create(MARK_FILE, bytes_of(print_mark(mark))));
    return {};
}

}  // namespace

PlaceResult<std::unique_ptr<Writer>> Writer::open(Place& place, const Mark& mark,
                                                  const std::optional<std::string>& genesis) {
    TRY(auto catalog, read_catalog(place));
    if (!catalog) {
        TRY_VOID(begin_archive(place, mark, genesis));
        TRY(catalog, read_catalog(place));
    }
    if (!catalog || catalog->mark != mark) {
        const Mark found = catalog ? catalog->mark : Mark{};
        return Err(PlaceFailure{
            .text = fmt::format("{} has the archive of another ledger: its chain id is {} and its "
                                "genesis block {}, the source's are {} and {}; take another place",
                                place.name(), found.chain_id, to_hex0x(found.genesis),
                                mark.chain_id, to_hex0x(mark.genesis))});
    }
    Hash genesis_sha256;
    if (catalog->manifest) {
        genesis_sha256 = catalog->manifest->genesis_sha256;
    } else if (catalog->manifest_error) {
        return Err(check_manifest(place, *catalog).error());
    } else {
        TRY(const Bytes document, read_genesis_file(place, *catalog));
        genesis_sha256 = crypto::sha256(document);
    }
    std::unique_ptr<Writer> out(new Writer(place, *std::move(catalog), genesis_sha256));
    TRY_VOID(out->look_again());
    return out;
}

PlaceResult<void> Writer::reload() {
    TRY(auto catalog, read_catalog(place_));
    if (!catalog) {
        return Err(PlaceFailure{.text = fmt::format("{}: the archive is gone", place_.name())});
    }
    catalog_ = *std::move(catalog);
    merge_.reset();
    const std::vector<Piece>& pieces = catalog_.pieces;
    const std::optional<Manifest>& manifest = catalog_.manifest;
    manifest_outdated_ = !manifest || manifest->pieces.size() != pieces.size() ||
                         (!pieces.empty() && manifest->pieces.back().piece != pieces.back()) ||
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

PlaceResult<void> Writer::refresh_generation() {
    TRY(const auto content, place_.read(MANIFEST_FILE));
    if (!content) {
        return {};
    }
    // A damaged manifest must not stop a running archiver, whose next manifest replaces it.
    if (const auto manifest = parse_manifest(as_text(*content))) {
        adopt_generation(*manifest);
    }
    return {};
}

PlaceResult<void> Writer::record_generation(uint64_t generation, std::vector<NodeKey> members) {
    if (generation > generation_) {
        generation_ = generation;
        members_ = std::move(members);
        manifest_outdated_ = true;
    }
    return write_manifest();
}

PlaceResult<void> Writer::look_again() {
    TRY_VOID(reload());
    waiting_.clear();
    ends_.clear();
    hashes_.clear();
    tip_.reset();
    if (catalog_.manifest && members_.empty()) {
        members_ = catalog_.manifest->members;
    }
    if (!catalog_.pieces.empty()) {
        RunReader reader(place_, catalog_, catalog_.pieces.back().last);
        TRY(const auto run, reader.read());
        if (run) {
            tip_ = {.number = run->last, .hash = run->hash};
        }
    }
    return {};
}

PlaceResult<std::optional<Hash>> Writer::hash_of(uint64_t number) {
    TRY(const auto block, read_block(place_, catalog_, number));
    return block ? std::optional(block->hash) : std::nullopt;
}

void Writer::add(const CheckedBlock& block, BytesView encoded) {
    append(waiting_, encoded);
    ends_.push_back(waiting_.size());
    hashes_.push_back(block.hash);
    tip_ = {.number = block.header.number, .hash = block.hash};
}

PlaceResult<void> Writer::flush() {
    while (!hashes_.empty()) {
        const uint64_t first = tip_->number + 1 - hashes_.size();
        const size_t count = piece_length(first, ends_);
        const uint64_t bytes = ends_[count - 1];
        const Hash hash = hashes_[count - 1];
        TRY_VOID(write_piece(
            {.first = first, .last = first + count - 1, .tip = tip_of(hash), .bytes = bytes}, hash,
            BytesView(waiting_).first(bytes)));
        waiting_.erase(waiting_.begin(), waiting_.begin() + static_cast<ptrdiff_t>(bytes));
        ends_.erase(ends_.begin(), ends_.begin() + static_cast<ptrdiff_t>(count));
        hashes_.erase(hashes_.begin(), hashes_.begin() + static_cast<ptrdiff_t>(count));
        for (uint64_t& end : ends_) {
            end -= bytes;
        }
    }
    // A gap may have been closed: what lies behind it need not be copied again.
    return tip_ && catalog_.head() > tip_->number ? look_again() : PlaceResult<void>();
}

PlaceResult<void> Writer::write_piece(const Piece& piece, const Hash& hash, BytesView blocks) {
    TRY(const bool created, place_.create(piece.name(), blocks));
    rival_ = rival_ || !created;
    bytes_written_ += blocks.size();
    bytes_since_manifest_ += blocks.size();
    manifest_outdated_ = true;
    written_pieces_.push_back({.piece = piece, .sha256 = crypto::sha256(blocks), .hash = hash});

    catalog_.add({&piece, 1});
    return {};
}

PlaceResult<bool> Writer::tidy() {
    if (merge_) {
        TRY_VOID(go_on_merging());
        return true;
    }
    if (manifest_is_due()) {
        TRY_VOID(write_manifest());
        return true;
    }
    if (const auto range = next_merge(catalog_.pieces)) {
        merge_ = std::make_unique<Merge>(Merge{.range = *range, .catalog = catalog_});
        merge_->reader.emplace(place_, merge_->catalog, range->first);
        return true;
    }
    return remove_superfluous();
}

PlaceResult<void> Writer::go_on_merging() {
    auto run = merge_->reader->read();
    if (!run) {
        merge_.reset();
        return Err(std::move(run).error());
    }
    if (!*run || (*run)->last > merge_->range.last) {
        // Another writer has merged them meanwhile.
        rival_ = true;
        return reload();
    }
    append(merge_->blocks, (*run)->blocks());
    merge_->tip = {.number = (*run)->last, .hash = (*run)->hash};
    return merge_->tip->number == merge_->range.last ? finish_merging() : PlaceResult<void>();
}

PlaceResult<void> Writer::finish_merging() {
    const std::unique_ptr<Merge> merge = std::move(merge_);
    const Hash& hash = merge->tip->hash;
    return write_piece({.first = merge->range.first,
                        .last = merge->range.last,
                        .tip = tip_of(hash),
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
    const bool merged = !catalog_.others.empty();
    return merged && (manifest_bytes_ < SMALL_MANIFEST_BYTES ||
                      bytes_since_manifest_ >= BYTES_PER_MANIFEST_BYTE * manifest_bytes_);
}

PlaceResult<std::optional<ListedPiece>> Writer::describe(const Piece& piece) {
    if (const ListedPiece* const listed = catalog_.find(piece)) {
        return std::optional(*listed);
    }
    const auto known = std::ranges::find(written_pieces_, piece, &ListedPiece::piece);
    if (known != written_pieces_.end()) {
        return std::optional(*known);
    }
    TRY(auto file, place_.read(piece.name()));
    if (!file) {
        return std::optional<ListedPiece>();
    }
    const Hash sha256 = crypto::sha256(*file);
    const auto run = check_piece(piece, *std::move(file), piece.first);
    if (!run) {
        return Err(damage(place_, piece, run.error()));
    }
    return std::optional(ListedPiece{.piece = piece, .sha256 = sha256, .hash = run->hash});
}

PlaceResult<std::optional<Manifest>> Writer::describe_all() {
    Manifest out{.genesis_sha256 = genesis_sha256_,
                 .pieces = {},
                 .members = members_,
                 .generation = generation_};
    for (const Piece& piece : catalog_.pieces) {
        TRY(const auto listed, describe(piece));
        if (!listed) {
            return std::optional<Manifest>();
        }
        out.pieces.push_back(*listed);
    }
    return std::optional(std::move(out));
}

PlaceResult<void> Writer::write_manifest() {
    if (!manifest_outdated_ || !catalog_.missing_blocks().empty()) {
        return {};
    }
    TRY_VOID(refresh_generation());
    TRY(auto manifest, describe_all());
    if (!manifest) {
        TRY_VOID(reload());
        TRY_VOID(check_file_list(place_, catalog_));
        TRY(manifest, describe_all());
    }
    if (!manifest) {
        return Err(PlaceFailure{
            .text = fmt::format("{}: another archiver is merging files", place_.name()),
            .temporary = true});
    }
    const std::string text = print_manifest(*manifest);
    TRY_VOID(place_.replace(MANIFEST_FILE, bytes_of(text)));
    catalog_.manifest = std::move(manifest);
    written_pieces_.clear();
    manifest_outdated_ = false;
    manifest_bytes_ = text.size();
    bytes_since_manifest_ = 0;
    bytes_written_ += text.size();
    return {};
}

PlaceResult<bool> Writer::remove_superfluous() {
    const auto removable = [this](const Piece& piece) {
        const auto larger = std::ranges::lower_bound(catalog_.pieces, piece.last, {}, &Piece::last);
        return larger != catalog_.pieces.end() && larger->contains(piece) &&
               catalog_.find(piece) == nullptr;
    };
    const auto found = std::ranges::find_if(catalog_.others, removable);
    if (found == catalog_.others.end()) {
        return false;
    }
    TRY_VOID(place_.remove(found->name()));
    catalog_.others.erase(found);
    return true;
}

}  // namespace otento::archive
