#include <tools/archive/run_reader.hpp>

#include <common/base/rlp.hpp>
#include <common/crypto/precompiles.hpp>
#include <tools/archive/damage.hpp>

#include <fmt/core.h>

#include <algorithm>

namespace otento::archive {

Result<Run, std::string> check_piece(const Piece& piece, Bytes file, uint64_t next,
                                     const std::optional<Hash>& parent, const EachBlock& each) {
    Run out{.first = next, .last = next, .hash = {}, .file = std::move(file), .begin = 0};
    // Neighbours may overlap.
    rlp::Reader known(out.file);
    for (uint64_t number = piece.first; number < next; ++number) {
        if (const auto skipped = known.read_raw(); !skipped) {
            return Err(
                fmt::format("no block {} can be read: {}", number, to_string(skipped.error())));
        }
    }
    out.begin = out.file.size() - known.rest().size();
    TRY_VOID(
        check_run(out.blocks(), next, parent, [&](const CheckedBlock& block, BytesView encoded) {
            out.last = block.header.number;
            out.hash = block.hash;
            return !each || each(block, encoded);
        }));
    if (out.last != piece.last || !equal(BytesView(out.hash).first(piece.tip.size()), piece.tip)) {
        return Err(
            fmt::format("the file does not end with the block that its name says, but with "
                        "block {}",
                        out.last));
    }
    return out;
}

PlaceResult<std::optional<Run>> RunReader::read(const EachBlock& each) {
    for (;;) {
        const auto at = std::ranges::lower_bound(catalog_.pieces, next_, {}, &Piece::last);
        if (at == catalog_.pieces.end()) {
            return std::optional<Run>();
        }
        const Piece piece = *at;
        TRY(auto file, fetch(piece));
        if (!file) {
            continue;
        }
        const ListedPiece* const listed = catalog_.find(piece);
        auto run = listed != nullptr && crypto::sha256(*file) != listed->sha256
                       ? Err(std::string("the file is damaged: its SHA-256 is not that of the "
                                         "manifest"))
                       : check_piece(piece, *std::move(file), next_, parent_, each);
        if (!run) {
            return Err(damage(place_, piece, run.error()));
        }
        next_ = run->last + 1;
        parent_ = run->hash;
        return std::optional(*std::move(run));
    }
}

PlaceResult<std::optional<Bytes>> RunReader::fetch(const Piece& piece) {
    TRY(auto file, place_.read(piece.name()));
    if (file) {
        return file;
    }
    TRY(auto now, read_catalog(place_));
    if (!now || std::ranges::find(now->pieces, piece) != now->pieces.end() ||
        now->head().value_or(0) < piece.last) {
        return Err(damage(place_, piece, "the file is missing, and no other file has its blocks"));
    }
    catalog_ = *std::move(now);
    return std::optional<Bytes>();
}

PlaceResult<std::optional<CheckedBlock>> read_block(Place& place, Catalog catalog,
                                                    uint64_t number) {
    std::optional<CheckedBlock> out;
    TRY_VOID(RunReader(place, catalog, number).read([&out](const CheckedBlock& block, BytesView) {
        if (!out) {
            out = block;
        }
        return true;
    }));
    return out;
}

}  // namespace otento::archive
