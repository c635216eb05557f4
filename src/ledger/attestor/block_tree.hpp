// The RFC 6962 tree whose entry i is the hash of block i. It is derived from the stored headers, so
// committing a block does not involve it.
#pragma once

#include <common/base/inbox.hpp>
#include <common/tlog/tree.hpp>
#include <ledger/attestor/failure.hpp>
#include <ledger/attestor/tree_file.hpp>

#include <atomic>
#include <map>
#include <optional>

namespace otento::attestor {

/// Maximum number of new groups that one request hashes. Beyond that, it fails with
/// Problem::tree_not_ready until the background thread has caught up.
inline constexpr uint64_t GROUPS_PER_REQUEST_MAX = 8;

/// The tree's root at one size, and a proof against it.
struct ProvenRoot {
    Hash root;
    tlog::Path path;
};

/// Keeps the hashes of complete groups of blocks, in memory and in a file. A request reads the
/// headers of at most two further groups. The tree does no work until the first request, unless its
/// file exists. All views that it receives must belong to one chain. Thread-safe, except for
/// maintain().
class BlockTree {
  public:
    explicit BlockTree(std::string path);

    /// Returns the root of the first `size` blocks.
    [[nodiscard]] Result<Hash, Failure> root(const chain::ChainView& view, uint64_t size);
    /// Proves that block `number` is in the tree of `size` blocks.
    [[nodiscard]] Result<ProvenRoot, Failure> prove_inclusion(const chain::ChainView& view,
                                                              uint64_t number, uint64_t size);
    /// Proves that the tree of `new_size` blocks, whose root it returns, extends that of
    /// `old_size`.
    [[nodiscard]] Result<ProvenRoot, Failure> prove_consistency(const chain::ChainView& view,
                                                                uint64_t old_size,
                                                                uint64_t new_size);

    /// Does a few milliseconds of background work: it loads the file, hashes new groups or stores
    /// them. Returns true if more work is waiting. Only one thread may call it.
    [[nodiscard]] Result<bool, std::string> maintain(const chain::ChainView& view);

    /// Returns the largest size for which a request would not fail with Problem::tree_not_ready.
    [[nodiscard]] uint64_t ready_size(const chain::ChainView& view) const;

  private:
    class Reader;

    [[nodiscard]] uint64_t group_count() const;
    /// Checks that the chain has `size` blocks, and hashes the complete groups among them.
    [[nodiscard]] Result<void, Failure> prepare(const chain::ChainView& view, uint64_t size);
    /// Hashes groups until the tree has `count` of them.
    [[nodiscard]] Result<void, chain::ReadFault> extend(const chain::ChainView& view,
                                                        uint64_t count);
    [[nodiscard]] Result<void, std::string> load(const chain::ChainView& view);
    [[nodiscard]] Result<void, std::string> store(const chain::ChainView& view);

    /// A tree whose leaves are the roots of the groups.
    Guarded<tlog::MemoryTree> groups_;
    TreeFile file_;  ///< Only maintain() reads and writes it.
    /// The number of groups in the file, once it has been checked. Only maintain() uses it.
    std::optional<uint64_t> stored_groups_;
    /// Requests need only the hashes in memory, so maintain() reports an error of the file after it
    /// has hashed all groups, and does not touch the file until then.
    std::string file_error_;
    std::atomic<bool> in_use_;
};

}  // namespace otento::attestor
