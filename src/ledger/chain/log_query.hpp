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
    /// Returns false if a block's bloom filter proves that no log in the block matches this query.
    [[nodiscard]] bool may_match(const types::Bloom& bloom) const noexcept;

    [[nodiscard]] const std::vector<Address>& addresses() const noexcept { return addresses_; }
    [[nodiscard]] const std::vector<std::vector<Hash>>& topics() const noexcept { return topics_; }

  private:
    /// The contract addresses that the query accepts, sorted for binary search.
    std::vector<Address> addresses_;
    /// The topics that the query accepts at each topic position. Each list is sorted.
    std::vector<std::vector<Hash>> topics_;
    /// The query's addresses and topics as bloom filter items, in one list per condition. A block
    /// can match only if its bloom filter contains at least one item from each list.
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
    /// The block at which the search continues; always above the first block just searched.
    uint64_t end = 0;
};

}  // namespace otento::chain
