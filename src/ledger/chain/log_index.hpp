// An inverted index from log addresses and topics to the blocks that contain them
// (docs/internals/adr/0018-log-index.md). Blocks are indexed one segment at a time. A term is an
// address or topic together with its position in a log; it hashes to a bucket and a fingerprint.
//
// Layout of the column `log_index`, with sizes in bytes and all numbers big-endian:
// - The key bucket (2) || last block of the segment (8) holds sorted postings, each fingerprint (4)
// || distance below that last block (2).
// - The key "end" holds the first block that is not indexed (8).
#pragma once

#include <ledger/chain/log_query.hpp>
#include <ledger/database/key_value_store.hpp>

#include <map>

namespace otento::chain {

/// Collects the index entries (postings) of consecutive blocks until they are written together.
class LogSegment {
  public:
    /// Size limits of a segment. Blocks that are not indexed yet are searched by bloom filter and
    /// receipts, and these limits keep that search to milliseconds.
    static constexpr uint64_t BLOCKS_MAX = 2048;
    static constexpr size_t LOGS_MAX = 16'384;

    explicit LogSegment(uint64_t first) noexcept : first_(first) {}

    /// Adds a log of block `number`, which must be below limit().
    void add(uint64_t number, const types::Log& log);

    /// Returns the first block that does not fit in this segment.
    [[nodiscard]] uint64_t limit() const noexcept { return first_ + BLOCKS_MAX; }
    [[nodiscard]] bool has_enough_logs() const noexcept { return logs_ >= LOGS_MAX; }

  private:
    friend class LogIndex;
    uint64_t first_;
    size_t logs_ = 0;
    /// Each entry is a term, with the block's offset from `first_` in the low 16 bits.
    std::vector<uint64_t> postings_;
    /// A small cache of recent postings that filters out most duplicates.
    std::array<uint64_t, 256> recent_{};
};

/// The stored log index. Any thread may read it, but only one may append. Unreadable records are
/// reported to the store as damage.
class LogIndex {
  public:
    /// Opens the index in `column` of `kv`, which must outlive it.
    LogIndex(database::KeyValueStore& kv, database::ColumnId column) noexcept
        : kv_(kv), column_(column) {}

    /// Returns the first block that is not indexed, or nothing if that record cannot be read.
    [[nodiscard]] std::optional<uint64_t> end() const;
    /// Returns the blocks that may match `query` in the first part of the range `from` to `to`.
    /// Returns nothing if `from` is not indexed or the index cannot be read.
    [[nodiscard]] std::optional<LogCandidates> find(uint64_t from, uint64_t to,
                                                    const LogQuery& query) const;
    /// Writes `segment`, which must start at end() and hold all logs up to and including block
    /// `last`.
    [[nodiscard]] database::StoreResult<void> append(const LogSegment& segment, uint64_t last);

  private:
    using Terms = std::vector<uint64_t>;
    /// Candidate blocks, grouped by the last block of their segment.
    using Hits = std::map<uint64_t, std::vector<uint64_t>>;

    [[nodiscard]] std::optional<Hits> scan(uint64_t from, uint64_t to, const Terms& any) const;
    [[nodiscard]] bool narrow(Hits& hits, const Terms& any) const;
    [[nodiscard]] bool collect(BytesView key, BytesView record, uint64_t term,
                               std::vector<uint64_t>& out) const;

    database::KeyValueStore& kv_;
    database::ColumnId column_;
};

/// Appends to `out` the blocks that `record` lists for `fingerprint`. `last` is the last block of
/// the record's segment. Returns false if the record is malformed.
[[nodiscard]] bool decode_postings(BytesView record, uint64_t last, uint32_t fingerprint,
                                   std::vector<uint64_t>& out);

}  // namespace otento::chain
