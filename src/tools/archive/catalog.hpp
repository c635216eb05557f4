// What an archive holds, by its documents and the names of its files. No block is read.
#pragma once

#include <tools/archive/manifest.hpp>
#include <tools/archive/object_store.hpp>
#include <tools/archive/segment.hpp>

#include <optional>
#include <vector>

namespace otento::archive {

struct Catalog {
    ChainIdentity identity;
    std::optional<Manifest> manifest = {};
    /// Why the manifest cannot be parsed, if it exists but `manifest` is empty.
    std::optional<std::string> manifest_error = {};
    std::vector<Segment> segments = {};        ///< As arrange() has them.
    std::vector<Segment> extra_segments = {};  ///< All further ones: superfluous, or behind a gap.

    /// Sorts them into `pieces` and `others`, beside those that are there.
    void add(std::span<const Segment> more);

    /// Empty: not even the genesis block.
    [[nodiscard]] std::optional<uint64_t> head() const noexcept {
        return segments.empty() ? std::nullopt : std::optional(segments.back().last);
    }
    /// What the manifest says of a piece; null if nothing.
    [[nodiscard]] const ManifestEntry* find(const Segment& segment) const noexcept;

    /// Returns the file with the newest block that was ever archived, according to the file names
    /// and the manifest. In a damaged archive that file may be missing or come after a gap.
    [[nodiscard]] std::optional<Segment> newest_file() const;
    /// Returns the blocks up to the end of newest_file() that no file contains, in order.
    [[nodiscard]] std::vector<BlockRange> missing_blocks() const;
};

/// Whose ledger is there. Empty: there is no archive.
[[nodiscard]] PlaceResult<std::optional<ChainIdentity>> read_identity(ObjectStore& store);
/// Reads the manifest and lists the files, without reading the mark. A manifest that cannot be
/// parsed sets `manifest_error`; one of a newer format is an error.
[[nodiscard]] PlaceResult<Catalog> scan_files(ObjectStore& store, const ChainIdentity& identity);
/// Reads the mark and calls scan_files(). Returns nothing if there is no archive. Block files
/// without a mark are an error.
[[nodiscard]] PlaceResult<std::optional<Catalog>> read_catalog(ObjectStore& store);

struct ArchiveSummary {
    ChainIdentity identity;
    uint64_t head = 0;  ///< Number of the newest block that is there.
    std::vector<NodeKey> members;
    uint64_t generation = 0;
};

/// "This ledger exists, and its head is N." Empty: nobody has ever archived one there. A failure
/// means that nobody can tell: whoever is about to found a ledger has to wait.
/// Missing blocks, files of the wrong size and a manifest that cannot be parsed are failures.
/// A folder whose disk is not mounted looks like one without an archive.
[[nodiscard]] PlaceResult<std::optional<ArchiveSummary>> read_summary(ObjectStore& store);
/// Does the same for a catalog that the caller has already read.
[[nodiscard]] PlaceResult<ArchiveSummary> summarize(const ObjectStore& store,
                                                    const Catalog& catalog);

}  // namespace otento::archive
