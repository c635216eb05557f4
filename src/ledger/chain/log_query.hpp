// Which logs somebody wants, prepared once for the many logs and blooms it is held against.
#pragma once

#include <ledger/types/block.hpp>

#include <vector>

namespace otento::chain {

class LogQuery {
  public:
    /// @param addresses  Any of them; empty: all.
    /// @param topics     By position, any of each; empty: all.
    LogQuery(std::vector<Address> addresses, std::vector<std::vector<Hash>> topics);

    [[nodiscard]] bool matches(const types::Log& log) const noexcept;
    /// False only if no log behind the bloom matches.
    [[nodiscard]] bool may_match(const types::Bloom& bloom) const noexcept;

    [[nodiscard]] const std::vector<Address>& addresses() const noexcept { return addresses_; }
    [[nodiscard]] const std::vector<std::vector<Hash>>& topics() const noexcept { return topics_; }

  private:
    std::vector<Address> addresses_;                          ///< Sorted.
    std::vector<std::vector<Hash>> topics_;                   ///< Each position sorted.
    std::vector<std::vector<types::BloomItem>> bloom_items_;  ///< One of each has to be there.
};

/// A log and its place in its block; valid while it is visited.
struct LogAt {
    const types::Log& log;
    const Hash& tx_hash;
    size_t tx_index = 0;
    uint64_t log_index = 0;
};

/// One step of a search through a range of blocks.
struct LogCandidates {
    std::vector<uint64_t> blocks;  ///< Ascending; no other one before `end` has a match.
    uint64_t end = 0;              ///< Where the next step begins; above where this one did.
};

}  // namespace otento::chain
