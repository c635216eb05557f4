// Builds the log index from stored receipts on a background thread, behind the head. Commits
// therefore do not wait for it, and chains that were imported, downloaded or written without an
// index are indexed in the same way.
#pragma once

#include <ledger/chain/log_index.hpp>

#include <memory>
#include <string>

namespace otento::chain {

struct ViewSource;

/// Builds a chain's log index step by step. Create one per chain with Chain::log_indexer(). It
/// keeps the chain's store open.
class LogIndexer {
  public:
    explicit LogIndexer(std::shared_ptr<ViewSource> source) noexcept : source_(std::move(source)) {}

    /// Adds the logs of further blocks, up to block `head`, to the log index, and writes at most
    /// one segment (range of blocks). Does nothing while the node is still downloading old blocks.
    /// After an error, the next call retries the same segment. Returns true if more work is ready
    /// now.
    [[nodiscard]] Result<bool, std::string> step(uint64_t head);
    /// Returns the first block that the indexer has not read yet.
    [[nodiscard]] uint64_t next() const noexcept { return next_; }

  private:
    [[nodiscard]] Result<void, std::string> read_up_to(uint64_t head);

    std::shared_ptr<ViewSource> source_;
    /// The log index entries that are collected but not written yet. If there is no such segment,
    /// the next one starts at the first block that is not indexed.
    std::optional<LogSegment> segment_;
    uint64_t next_ = 0;
};

}  // namespace otento::chain
