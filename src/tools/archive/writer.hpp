// Adds blocks to an archive and keeps its files few.
#pragma once

#include <tools/archive/block_check.hpp>
#include <tools/archive/catalog.hpp>
#include <tools/archive/segment_reader.hpp>

#include <memory>
#include <optional>
#include <vector>

namespace otento::archive {

/// A block that is there, or about to be.
struct Tip {
    uint64_t number = 0;
    Hash hash;
};

/// One thread. Several writers on one place do no harm: whatever one has done already the other
/// finds done.
class Writer {
  public:
    /// Opens an archive, or begins one. One that belongs to another ledger is refused.
    /// @param place    Outlives this.
    /// @param genesis  The document, for a new archive; empty if it is not at hand.
    [[nodiscard]] static PlaceResult<std::unique_ptr<Writer>> open(
        ObjectStore& store, const ChainIdentity& identity,
        const std::optional<std::string>& genesis);

    /// The newest block that was written or added; empty: none yet.
    [[nodiscard]] const std::optional<Tip>& tip() const noexcept { return tip_; }
    /// The newest block that is safe in the archive; empty: none yet.
    [[nodiscard]] std::optional<uint64_t> written() const noexcept { return catalog_.head(); }

    /// Hash of an archived block, which is read for it; empty if it is not there.
    [[nodiscard]] PlaceResult<std::optional<Hash>> hash_of(uint64_t number);

    /// Takes the block that follows tip(). Nothing is written yet.
    void add(const CheckedBlock& block, BytesView encoded);
    [[nodiscard]] size_t pending_blocks() const noexcept { return hashes_.size(); }
    [[nodiscard]] size_t pending_bytes() const noexcept { return pending_.size(); }

    /// Writes what waits. After a failure it may be called again.
    [[nodiscard]] PlaceResult<void> flush();
    /// Another writer has been here first with what was just written. Asking forgets it.
    [[nodiscard]] bool take_duplicate_write() noexcept {
        return std::exchange(duplicate_write_, false);
    }
    /// Looks again at what is there, and goes on from that. What waits is dropped.
    [[nodiscard]] PlaceResult<void> reset_from_store();

    /// Does a piece of the work that keeps files few; each takes about as long as one file.
    /// @return  False: there is nothing to do.
    [[nodiscard]] PlaceResult<bool> compact();
    /// Brings the manifest up to date, if it is not. Does nothing while blocks are missing,
    /// because the old manifest may be the only record of them.
    [[nodiscard]] PlaceResult<void> write_manifest();

    /// For the next manifest.
    void set_members(std::vector<NodeKey> members) { members_ = std::move(members); }

    /// Returns the highest generation that this writer has read from the manifest or recorded.
    [[nodiscard]] uint64_t generation() const noexcept { return generation_; }
    /// Reads the manifest and adopts its generation and members if another archiver has recorded
    /// a higher generation.
    [[nodiscard]] PlaceResult<void> refresh_generation();
    /// Writes a higher generation and its members to the manifest. While blocks are missing, the
    /// manifest is written later.
    [[nodiscard]] PlaceResult<void> record_generation(uint64_t generation,
                                                      std::vector<NodeKey> members);

    [[nodiscard]] const Catalog& catalog() const noexcept { return catalog_; }
    [[nodiscard]] uint64_t bytes_written() const noexcept { return bytes_written_; }

  private:
    /// Files on their way into one.
    struct Merge {
        BlockRange range;
        Catalog catalog;
        std::optional<SegmentReader> reader = {};
        Bytes blocks = {};
        std::optional<Tip> tip = {};
    };

    Writer(ObjectStore& store, Catalog catalog, Hash genesis_sha256)
        : store_(store), catalog_(std::move(catalog)), genesis_sha256_(genesis_sha256) {}

    [[nodiscard]] PlaceResult<void> write_segment(const Segment& segment, const Hash& hash,
                                                  BytesView blocks);
    /// Another writer has changed the files: looks which there are, and keeps what waits.
    [[nodiscard]] PlaceResult<void> reload();
    /// What the manifest says of a piece; read from the place where nobody remembers. Empty if
    /// another writer has just merged it.
    [[nodiscard]] PlaceResult<std::optional<ManifestEntry>> describe(const Segment& segment);
    /// The manifest of the files as they are; empty if another writer has just changed them.
    [[nodiscard]] PlaceResult<std::optional<Manifest>> describe_all();
    [[nodiscard]] PlaceResult<void> continue_merge();
    [[nodiscard]] PlaceResult<void> finish_merge();
    [[nodiscard]] bool manifest_is_due() const;
    void adopt_generation(const Manifest& manifest);
    /// Removes one superfluous file; false if there is none.
    [[nodiscard]] PlaceResult<bool> remove_redundant_segment();

    ObjectStore& store_;
    Catalog catalog_;
    const Hash genesis_sha256_;
    std::vector<NodeKey> members_;
    uint64_t generation_ = 0;
    std::vector<ManifestEntry> new_entries_;  ///< Since the last manifest.

    std::optional<Tip> tip_;
    Bytes pending_;               ///< Blocks behind the newest written one,
    std::vector<uint64_t> ends_;  ///< where each ends,
    std::vector<Hash> hashes_;    ///< and its hash.

    std::unique_ptr<Merge> merge_;
    bool duplicate_write_ = false;
    bool manifest_outdated_ = false;
    uint64_t manifest_bytes_ = 0;
    uint64_t bytes_since_manifest_ = 0;
    uint64_t bytes_written_ = 0;
};

}  // namespace otento::archive
