// A log filter, prepared once so that it can be matched quickly against many logs and bloom
// filters.
#pragma once

#include <ledger/types/block.hpp>

#include <vector>

namespace otento::chain {

class LogQuery {
  public:
    /// Creates a query for logs from any of `addresses` that have, at each position, any of the
    /// `topics` listed for that position. An empty list matches everything.
    LogQuery(std::vector<Address> addresses, std::vector<std::vector<Hash>> topics);

    [[nodiscard]] bool matches(const types::Log& log) const noexcept;
    /// Returns false if the bloom filter proves that none of its logs matches.
    [[nodiscard]] bool may_match(const types::Bloom& bloom) const noexcept;

    [[nodiscard]] const std::vector<Address>& addresses() const noexcept { return addresses_; }
    [[nodiscard]] const std::vector<std::vector<Hash>>& topics() const noexcept { return topics_; }

  private:
    std::vector<Address> addresses_;         ///< Sorted for binary search.
    std::vector<std::vector<Hash>> topics_;  ///< Each position's list is sorted.
    /// A matching bloom filter contains at least one item from each list.
    std::vector<std::vector<types::BloomItem>> bloom_items_;
};

/// A log with its position in its block. The references are valid only during the visitor's call.
struct LogAt {
    const types::Log& log;
    const Hash& tx_hash;
    size_t tx_index = 0;
    uint64_t log_index = 0;
};

/// The blocks that may contain matching logs, for one step of a search through a block range.
struct LogCandidates {
    /// Candidate blocks in ascending order. No other block before `end` has a match.
    std::vector<uint64_t> blocks;
    uint64_t end = 0;  ///< The block at which the next step starts; always above this step's start.
};

}  // namespace otento::chain
