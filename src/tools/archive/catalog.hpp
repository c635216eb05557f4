// Describes an archive from its JSON documents and file names, without reading any block.
#pragma once

#include <tools/archive/manifest.hpp>
#include <tools/archive/object_store.hpp>
#include <tools/archive/segment.hpp>

#include <optional>
#include <vector>

namespace otento::archive {

/// The identity, manifest and block files of an archive at the time when it was listed.
struct Catalog {
    ChainIdentity identity;
    std::optional<Manifest> manifest = {};
    /// Why the manifest cannot be parsed, if it exists but `manifest` is empty.
    std::optional<std::string> manifest_error = {};
    /// The segments that cover the chain from block 0 up to the first gap, in block order.
    std::vector<Segment> segments = {};
    /// The block files that are not needed to read the chain from block 0: those whose blocks a
    /// larger file also contains, and those that come after missing blocks.
    std::vector<Segment> extra_segments = {};

    /// Adds segments to the catalog and recomputes `segments` and `extra_segments`.
    void add(std::span<const Segment> more);

    /// Returns the number of the last block before the first gap, or nothing if block 0 is not
    /// archived.
    [[nodiscard]] std::optional<uint64_t> head() const noexcept {
        return segments.empty() ? std::nullopt : std::optional(segments.back().last);
    }
    /// Returns the manifest's entry for a segment, or null if the manifest does not list it.
    [[nodiscard]] const ManifestEntry* find(const Segment& segment) const noexcept;

    /// Returns the file with the newest block that was ever archived, according to the file names
    /// and the manifest. In a damaged archive that file may be missing or come after a gap.
    [[nodiscard]] std::optional<Segment> newest_file() const;
    /// Returns the blocks up to the end of newest_file() that no file contains, in order.
    [[nodiscard]] std::vector<BlockRange> missing_blocks() const;
};

/// Reads the chain ID and genesis hash from ledger.json. Returns nothing if the file does not
/// exist.
[[nodiscard]] ToolResult<std::optional<ChainIdentity>> read_identity(ObjectStore& store);
/// Reads the manifest and lists the block files, without reading ledger.json. A manifest that
/// cannot be parsed sets `manifest_error`. A manifest of a newer format is an error.
[[nodiscard]] ToolResult<Catalog> scan_files(ObjectStore& store, const ChainIdentity& identity);
/// Reads ledger.json and the manifest, and lists the block files. Returns nothing if there is no
/// archive. Block files without ledger.json are an error.
[[nodiscard]] ToolResult<std::optional<Catalog>> read_catalog(ObjectStore& store);

/// The facts about an archive that a node needs before it bootstraps or recovers a cluster.
struct ArchiveSummary {
    ChainIdentity identity;
    uint64_t head = 0;  ///< Number of the newest archived block.
    /// Public keys of the cluster members that the archive's manifest lists; empty if it lists
    /// none.
    std::vector<NodeKey> members;
    /// The cluster generation in the archive's manifest, a number that every restore or recovery
    /// increases; 0 if the manifest has none.
    uint64_t generation = 0;
};

/// Returns the archived chain's identity and head, or nothing if the store has no archive.
///
/// An error means that it is unknown whether the chain exists, so the caller must not bootstrap a
/// new one. Missing blocks, files of the wrong size and an unparsable manifest are errors. A
/// directory whose disk is not mounted looks like a store without an archive.
[[nodiscard]] ToolResult<std::optional<ArchiveSummary>> read_summary(ObjectStore& store);
/// Returns the archived chain's identity and head from a catalog that the caller has already read.
/// Fails if blocks are missing, a file has the wrong size, or the manifest cannot be parsed.
[[nodiscard]] ToolResult<ArchiveSummary> summarize(const ObjectStore& store,
                                                   const Catalog& catalog);

}  // namespace otento::archive
