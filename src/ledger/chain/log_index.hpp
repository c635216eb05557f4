// An inverted index from addresses and topics to the blocks whose logs have them (docs/adr/0018).
//
// Blocks are indexed a segment at a time. A term, which is a value at its position in a log, hashes
// to a bucket and a fingerprint. Column `log_index`, all numbers big-endian:
//   bucket (2) || last block of the segment (8) -> postings, sorted: fingerprint (4) || how far the
//                                                  block is below the last one (2)
//   "end"                                       -> first block that is not indexed (8)
#pragma once

#include <ledger/chain/log_query.hpp>
#include <ledger/database/key_value_store.hpp>

#include <map>

namespace otento::chain {

/// The postings of blocks that follow each other, until they are written together.
class LogSegment {
  public:
    /// What is not in the index is searched by blooms and receipts: these bound that to
    /// milliseconds.
    static constexpr uint64_t BLOCKS_MAX = 2048;
    static constexpr size_t LOGS_MAX = 16'384;

    explicit LogSegment(uint64_t first) noexcept : first_(first) {}

    /// @param number  Of the log's block, below limit().
    void add(uint64_t number, const types::Log& log);

    /// First block that has no room in it.
    [[nodiscard]] uint64_t limit() const noexcept { return first_ + BLOCKS_MAX; }
    [[nodiscard]] bool has_enough_logs() const noexcept { return logs_ >= LOGS_MAX; }

  private:
    friend class LogIndex;
    uint64_t first_;
    size_t logs_ = 0;
    std::vector<uint64_t> postings_;      ///< Term, and in the low 16 bits the block less `first_`.
    std::array<uint64_t, 256> recent_{};  ///< Postings by a byte of theirs: most of them repeat.
};

/// Thread-safe; one writer. What cannot be read is reported as damage of the store.
class LogIndex {
  public:
    /// @param kv  Outlives the index.
    LogIndex(database::KeyValueStore& kv, database::ColumnId column) noexcept
        : kv_(kv), column_(column) {}

    /// First block that is not indexed; empty if that cannot be read.
    [[nodiscard]] std::optional<uint64_t> end() const;
    /// A step from `from` towards `to`; empty where the index cannot tell.
    [[nodiscard]] std::optional<LogCandidates> find(uint64_t from, uint64_t to,
                                                    const LogQuery& query) const;
    /// @param segment  Begins at end(), and has all logs of the blocks up to `last`.
    [[nodiscard]] database::StoreResult<void> append(const LogSegment& segment, uint64_t last);

  private:
    using Terms = std::vector<uint64_t>;
    /// Blocks by the last one of their segment.
    using Hits = std::map<uint64_t, std::vector<uint64_t>>;

    [[nodiscard]] std::optional<Hits> scan(uint64_t from, uint64_t to, const Terms& any) const;
    [[nodiscard]] bool narrow(Hits& hits, const Terms& any) const;
    [[nodiscard]] bool collect(BytesView key, BytesView record, uint64_t term,
                               std::vector<uint64_t>& out) const;

    database::KeyValueStore& kv_;
    database::ColumnId column_;
};

/// Appends the blocks that a record of the segment ending at `last` names for a fingerprint; false
/// if it is malformed.
[[nodiscard]] bool decode_postings(BytesView record, uint64_t last, uint32_t fingerprint,
                                   std::vector<uint64_t>& out);

}  // namespace otento::chain
