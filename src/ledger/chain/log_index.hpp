// An inverted index from log addresses and topics to the blocks that contain them
// (docs/internals/adr/0018-log-index.md). Blocks are indexed one segment at a time. A term is an
// address or topic together with its position in a log; it hashes to a bucket and a fingerprint.
//
// Layout of the column `log_index`, with sizes in bytes and all numbers big-endian:
// - The key `bucket (2) || last block of the segment (8)` holds sorted postings. Each posting is
//   `fingerprint (4) || distance below that last block (2)`.
// - The key "end" holds the first block that is not indexed (8).
#pragma once

#include <ledger/chain/log_query.hpp>
#include <ledger/database/key_value_store.hpp>

#include <map>

namespace otento::chain {

/// A segment of the log index. It collects the addresses and topics of the logs in consecutive
/// blocks until they are written to disk together.
class LogSegment {
  public:
    /// Size limits of a segment, the range of blocks that is added to the log index at once. Newer
    /// blocks are searched by bloom filter and receipts, and these limits keep that search to
    /// milliseconds.
    static constexpr uint64_t BLOCKS_MAX = 2048;
    static constexpr size_t LOGS_MAX = 16'384;

    explicit LogSegment(uint64_t first) noexcept : first_(first) {}

    /// Adds the address and topics of a log from block `number` to this index segment. `number`
    /// must be below limit().
    void add(uint64_t number, const types::Log& log);

    /// Returns the first block number beyond the range that this log index segment can cover.
    [[nodiscard]] uint64_t limit() const noexcept { return first_ + BLOCKS_MAX; }
    [[nodiscard]] bool has_enough_logs() const noexcept { return logs_ >= LOGS_MAX; }

  private:
    friend class LogIndex;
    uint64_t first_;
    size_t logs_ = 0;
    /// The index entries collected so far. Each is the hash of a log's address or topic, with the
    /// block's offset from `first_` in the low 16 bits.
    std::vector<uint64_t> postings_;
    /// Recently added index entries, kept so that most duplicates are not added again.
    std::array<uint64_t, 256> recent_{};
};

/// The stored log index. Any thread may read it, but only one may append. Unreadable records are
/// reported to the store as damage.
class LogIndex {
  public:
    /// Opens the index in `column` of `kv`, which must outlive it.
    LogIndex(database::KeyValueStore& kv, database::ColumnId column) noexcept
        : kv_(kv), column_(column) {}

    /// Returns the first block that the log index does not cover yet, or nothing if the stored
    /// block number cannot be read.
    [[nodiscard]] std::optional<uint64_t> end() const;
    /// Returns the blocks that may have logs matching `query`. One call searches a limited number
    /// of blocks, starting at `from` and ending no later than `to`; the result says where to
    /// continue. Returns nothing if `from` is not indexed or the index cannot be read.
    [[nodiscard]] std::optional<LogCandidates> find(uint64_t from, uint64_t to,
                                                    const LogQuery& query) const;
    /// Appends `segment` to the stored log index. It must start at end() and hold all logs up to
    /// and including block `last`.
    [[nodiscard]] database::StoreResult<void> append(const LogSegment& segment, uint64_t last);

  private:
    using Terms = std::vector<uint64_t>;
    /// Numbers of the blocks that may have matching logs, grouped by the last block of the index
    /// segment that lists them.
    using Hits = std::map<uint64_t, std::vector<uint64_t>>;

    [[nodiscard]] std::optional<Hits> scan(uint64_t from, uint64_t to, const Terms& any) const;
    [[nodiscard]] bool narrow(Hits& hits, const Terms& any) const;
    [[nodiscard]] bool collect(BytesView key, BytesView record, uint64_t term,
                               std::vector<uint64_t>& out) const;

    database::KeyValueStore& kv_;
    database::ColumnId column_;
};

/// Appends to `out` the blocks that the log index record `record` lists under `fingerprint`, the
/// hash of an address or topic. `last` is the last block that the record covers. Returns false if
/// the record is malformed.
[[nodiscard]] bool decode_postings(BytesView record, uint64_t last, uint32_t fingerprint,
                                   std::vector<uint64_t>& out);

}  // namespace otento::chain
