// Fills the index of logs from the stored receipts, behind the head and on a thread of its own. So
// commits do not wait for it, and chains that were imported, fetched or written by an earlier
// release get theirs in the same way.
#pragma once

#include <ledger/chain/log_index.hpp>

#include <memory>
#include <string>

namespace otento::chain {

struct ViewSource;

/// From Chain::log_indexer(); one for a chain. Keeps the chain's store open.
class LogIndexer {
  public:
    explicit LogIndexer(std::shared_ptr<ViewSource> source) noexcept : source_(std::move(source)) {}

    /// Works towards block `head`, for one segment at most. Waits while old blocks are missing.
    /// After an error the next step tries the same again.
    /// @return  Whether there is more to do at once.
    [[nodiscard]] Result<bool, std::string> step(uint64_t head);
    /// First block that it has not looked at.
    [[nodiscard]] uint64_t next() const noexcept { return next_; }

  private:
    [[nodiscard]] Result<void, std::string> read_up_to(uint64_t head);

    std::shared_ptr<ViewSource> source_;
    std::optional<LogSegment> segment_;  ///< Empty: it begins where the index ends.
    uint64_t next_ = 0;
};

}  // namespace otento::chain
