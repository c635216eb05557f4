// Appends blocks to an archive and merges small segments into larger ones.
#pragma once

#include <tools/archive/block_check.hpp>
#include <tools/archive/catalog.hpp>
#include <tools/archive/segment_reader.hpp>

#include <memory>
#include <optional>
#include <vector>

namespace otento::archive {

/// The number and hash of the last block in a sequence.
struct Tip {
    uint64_t number = 0;
    Hash hash;
};

/// Buffers blocks, writes them as segments and maintains the manifest. Not thread-safe. Several
/// writers may share a store without a lock, because writing a segment twice is harmless.
class Writer {
  public:
    /// Opens the archive in a store, or creates one. Fails if it belongs to another chain.
    /// @param store    Must outlive the writer.
    /// @param genesis  The genesis document, which is required only to create an archive.
    [[nodiscard]] static ToolResult<std::unique_ptr<Writer>> open(
        ObjectStore& store, const ChainIdentity& identity,
        const std::optional<std::string>& genesis);

    /// Returns the number and hash of the newest block that is archived or buffered for writing, or
    /// nothing if there is none.
    [[nodiscard]] const std::optional<Tip>& tip() const noexcept { return tip_; }
    /// Returns the number of the newest durably archived block, or nothing if there is none.
    [[nodiscard]] std::optional<uint64_t> written() const noexcept { return catalog_.head(); }

    /// Reads an archived block and returns its hash, or nothing if the block is not archived.
    [[nodiscard]] ToolResult<std::optional<Hash>> hash_of(uint64_t number);

    /// Buffers the block that follows tip(). The block is pending until flush() writes it.
    void add(const CheckedBlock& block, BytesView encoded);
    [[nodiscard]] size_t pending_blocks() const noexcept { return hashes_.size(); }
    [[nodiscard]] size_t pending_bytes() const noexcept { return pending_.size(); }

    /// Writes the pending blocks to the store. May be called again after a failure.
    [[nodiscard]] ToolResult<void> flush();
    /// Returns whether this writer has tried to write a segment that another writer had already
    /// written, and clears that flag.
    [[nodiscard]] bool take_duplicate_write() noexcept {
        return std::exchange(duplicate_write_, false);
    }
    /// Discards the buffered blocks and lists the archive's files again. Writing then continues
    /// after the newest archived block.
    [[nodiscard]] ToolResult<void> reset_from_store();

    /// Performs one step of compaction: reads or writes one segment of a merge, updates the
    /// manifest, or deletes a redundant segment. Returns false if there is nothing to do.
    [[nodiscard]] ToolResult<bool> compact();
    /// Rewrites the manifest if it is out of date. Does nothing while blocks are missing, because
    /// the old manifest may be the only record of them.
    [[nodiscard]] ToolResult<void> write_manifest();

    /// Sets the cluster members that the next manifest lists.
    void set_members(std::vector<NodeKey> members) { members_ = std::move(members); }

    /// Returns the highest cluster generation that this writer has read from the manifest or been
    /// asked to record. Every restore or recovery increases the generation.
    [[nodiscard]] uint64_t generation() const noexcept { return generation_; }
    /// Reads the manifest and adopts its generation and members if another archiver has recorded
    /// a higher generation.
    [[nodiscard]] ToolResult<void> refresh_generation();
    /// Writes a higher cluster generation (a number that every restore or recovery increases) and
    /// that cluster's members to the manifest. If the archive lacks blocks, the write is postponed
    /// until they have been added.
    [[nodiscard]] ToolResult<void> record_generation(uint64_t generation,
                                                     std::vector<NodeKey> members);

    [[nodiscard]] const Catalog& catalog() const noexcept { return catalog_; }
    [[nodiscard]] uint64_t bytes_written() const noexcept { return bytes_written_; }

  private:
    /// The state of a merge of several segments into one file.
    struct Merge {
        BlockRange range;
        Catalog catalog;
        std::optional<SegmentReader> reader = {};
        Bytes blocks = {};
        std::optional<Tip> tip = {};
    };

    Writer(ObjectStore& store, Catalog catalog, Hash genesis_sha256)
        : store_(store), catalog_(std::move(catalog)), genesis_sha256_(genesis_sha256) {}

    [[nodiscard]] ToolResult<void> write_segment(const Segment& segment, const Hash& hash,
                                                 BytesView blocks);
    /// Reloads the catalog after another writer has changed the files. Keeps the pending blocks.
    [[nodiscard]] ToolResult<void> reload();
    /// Returns the manifest entry for a segment, reading the file if its checksum is not known yet.
    /// Returns nothing if another writer has just merged the segment.
    [[nodiscard]] ToolResult<std::optional<ManifestEntry>> describe(const Segment& segment);
    /// Returns a manifest that lists the archive's current block files, or nothing if another
    /// writer has just merged one of them into a larger file.
    [[nodiscard]] ToolResult<std::optional<Manifest>> describe_all();
    [[nodiscard]] ToolResult<void> continue_merge();
    [[nodiscard]] ToolResult<void> finish_merge();
    [[nodiscard]] bool manifest_is_due() const;
    void adopt_generation(const Manifest& manifest);
    /// Deletes one segment that a larger segment contains. Returns false if there is none.
    [[nodiscard]] ToolResult<bool> remove_redundant_segment();

    ObjectStore& store_;
    Catalog catalog_;
    const Hash genesis_sha256_;
    std::vector<NodeKey> members_;
    uint64_t generation_ = 0;
    /// Manifest entries for the block files that were written since the manifest was last written.
    std::vector<ManifestEntry> new_entries_;

    std::optional<Tip> tip_;
    Bytes pending_;  ///< Concatenated blocks that have not been written yet.
    /// For each buffered block, the byte offset in `pending_` at which it ends.
    std::vector<uint64_t> ends_;
    /// Hash of each block that is buffered and not yet written to the archive.
    std::vector<Hash> hashes_;

    std::unique_ptr<Merge> merge_;
    bool duplicate_write_ = false;
    bool manifest_outdated_ = false;
    uint64_t manifest_bytes_ = 0;
    uint64_t bytes_since_manifest_ = 0;
    uint64_t bytes_written_ = 0;
};

}  // namespace otento::archive
