// Fetches blocks for the repair of an archive, and accepts only blocks of the archived chain.
#pragma once

#include <tools/archive/segment.hpp>
#include <tools/follow/source.hpp>

#include <span>
#include <string>
#include <vector>

namespace otento::archiver {

/// Consecutive blocks whose bodies and parent hashes have been checked.
struct FetchedBlocks {
    Bytes encoded;
    /// For each fetched block, the byte offset in `encoded` at which it ends.
    std::vector<uint64_t> ends;
    std::vector<Hash> hashes;
    Hash parent;  ///< Parent hash of the first block.
};

/// Returns the blocks of `range` from the first source whose last block has the expected hash. The
/// parent hashes then prove all earlier blocks. The error names each source's problem.
/// @param last_hash  The hash of block `range.last`, or a prefix of it.
[[nodiscard]] Result<FetchedBlocks, std::string> fetch_blocks(
    std::span<follow::Source* const> sources, const archive::BlockRange& range,
    BytesView last_hash);

}  // namespace otento::archiver
