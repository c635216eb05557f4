// The sum of the difficulties up to a block, which GoQuorum's clients expect in every block.
#pragma once

#include <common/base/inbox.hpp>
#include <ledger/chain/chain_view.hpp>

#include <optional>
#include <vector>

namespace otento::chain {

/// Sums the headers of a GoQuorum chain on demand, and keeps the sums in memory. The difficulty
/// changes only a few hundred times in 100,000 blocks, so it stores runs of equal values.
/// It is thread-safe.
class TotalDifficulty {
  public:
    /// The most headers that one call reads.
    static constexpr uint64_t HEADERS_PER_CALL = 4096;

    /// Returns the total difficulty of block `number`. Returns nothing if an earlier header is
    /// missing, or if more calls are needed to read them all.
    [[nodiscard]] std::optional<uint256> of(const ChainView& view, uint64_t number);
    /// Returns how many headers have been summed.
    [[nodiscard]] uint64_t blocks() const;

  private:
    struct Run {
        uint64_t first = 0;
        uint256 difficulty;  ///< Of each block in the run.
        uint256 before;      ///< The total of the blocks before the run.
    };
    struct Sums {
        std::vector<Run> runs;
        uint64_t end = 0;  ///< How many headers the runs cover.
        [[nodiscard]] uint256 total_before(uint64_t number) const;
    };

    mutable Guarded<Sums> sums_;
};

}  // namespace otento::chain
