// Checks that blocks form one chain: consecutive numbers, parent hashes and matching bodies.
#pragma once

#include <ledger/types/block.hpp>

#include <deque>
#include <optional>
#include <string>
#include <vector>

namespace otento::migrate {

struct BlockFindings {
    /// Whether the same block appeared earlier, which is normal for exports of overlapping ranges.
    bool repeated = false;
    std::vector<std::string> errors = {};  ///< One message per problem, without the block's number.
};

/// Checks that each block continues the blocks before it. Pass the blocks in file order. The first
/// block may have any number.
class ChainAudit {
  public:
    [[nodiscard]] BlockFindings check(const types::Block& block);

  private:
    uint64_t first_ = 0;  ///< Number of the first block after the latest gap.
    /// Hash prefixes of the blocks from `first_` on. They identify repeated blocks.
    std::deque<FixedBytes<8>> prefixes_;
    Hash head_hash_;
};

}  // namespace otento::migrate
