// Export of a chain as a file of blocks, byte for byte what `geth export` writes.
#pragma once

#include <ledger/chain/chain_view.hpp>

#include <common/base/result.hpp>

#include <functional>
#include <string>

namespace otento::migrate {

struct ExportRange {
    uint64_t first = 0;
    uint64_t last = 0;  ///< Included.
};

/// Writes the blocks of `range`. @param append  As geth does for a range: behind what is there.
/// @param progress  Called with the number of each block that is written.
/// @return Bytes of blocks written (before compression), or one sentence.
[[nodiscard]] Result<uint64_t, std::string> export_blocks(
    const chain::ChainView& view, const std::string& path, const ExportRange& range, bool append,
    const std::function<void(uint64_t)>& progress = {});

}  // namespace otento::migrate
