// Builds test chains and archives. The blocks have valid hashes and roots but cannot be executed.
#pragma once

#include <tools/archive/manifest.hpp>
#include <tools/archive/testing/memory_store.hpp>

#include <vector>

namespace otento::archive::testing {

/// Returns the RLP encodings of blocks 0 to count - 1.
/// @param genesis  RLP encoding of block 0; empty generates one.
[[nodiscard]] std::vector<Bytes> make_blocks(size_t count, const Bytes& genesis = {});
/// Returns a chain that shares the blocks below `first` with `blocks` and differs from there on.
[[nodiscard]] std::vector<Bytes> fork_blocks(std::vector<Bytes> blocks, size_t first);
[[nodiscard]] Hash hash_of(BytesView block);

/// Writes the blocks [first, last] to the store as one segment and returns its manifest entry.
ManifestEntry write_segment(MemoryStore& store, const std::vector<Bytes>& blocks, uint64_t first,
                            uint64_t last);
/// Creates a complete archive in the store, with one segment for each range in `files`.
void fill(MemoryStore& store, const std::vector<Bytes>& blocks,
          const std::vector<BlockRange>& files);

/// Sets the generation in the store's manifest.
void set_generation(MemoryStore& store, uint64_t generation);

}  // namespace otento::archive::testing
