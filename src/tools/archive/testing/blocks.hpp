// Blocks that hang together, though nothing would execute them, and archives of them.
#pragma once

#include <tools/archive/manifest.hpp>
#include <tools/archive/testing/memory_store.hpp>

#include <vector>

namespace otento::archive::testing {

/// The RLP of blocks 0 to count - 1.
/// @param genesis  RLP of block 0, if it is to be a certain one.
[[nodiscard]] std::vector<Bytes> make_blocks(size_t count, const Bytes& genesis = {});
/// Returns a chain that shares the blocks below `first` with `blocks` and differs from there on.
[[nodiscard]] std::vector<Bytes> fork_blocks(std::vector<Bytes> blocks, size_t first);
[[nodiscard]] Hash hash_of(BytesView block);

/// Blocks [first, last] as a file of the place.
ManifestEntry write_segment(MemoryStore& store, const std::vector<Bytes>& blocks, uint64_t first,
                            uint64_t last);
/// The place has these files, and all documents.
void fill(MemoryStore& store, const std::vector<Bytes>& blocks,
          const std::vector<BlockRange>& files);

/// Sets the generation in the place's manifest.
void set_generation(MemoryStore& store, uint64_t generation);

}  // namespace otento::archive::testing
