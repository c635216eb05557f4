// Checks that blocks form one chain: consecutive numbers, parent hashes and matching bodies.
#pragma once

#include <ledger/types/block.hpp>

#include <deque>
#include <optional>
#include <string>
#include <vector>

namespace otento::migrate {

struct BlockFindings {
    /// Whether the same block appeared earlier in the audit's input, which is normal for exports of
    /// overlapping ranges.
    bool repeated = false;
    /// One message for each problem that the audit found in this block. The messages omit the
    /// block's number.
    std::vector<std::string> errors = {};
};

/// Checks that each block continues the blocks before it. Pass the blocks in file order. The first
/// block may have any number.
class ChainAudit {
  public:
    [[nodiscard]] BlockFindings check(const types::Block& block);

  private:
    /// Number of the block that starts the current sequence of consecutive blocks in the audit's
    /// input.
    uint64_t first_ = 0;
    /// First 8 bytes of the hash of each audited block from number `first_` on. They show whether a
    /// block appears twice in the input.
    std::deque<FixedBytes<8>> prefixes_;
    Hash head_hash_;
};

}  // namespace otento::migrate
