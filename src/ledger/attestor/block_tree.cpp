#include <ledger/attestor/block_tree.hpp>

#include <fmt/core.h>

namespace otento::attestor {
namespace {

constexpr uint64_t GROUPS_PER_STEP = 4;

Result<Hash, chain::ReadFault> stored_hash(const chain::ChainView& view, uint64_t number) {
    TRY(const auto hash, view.hash_of(number));
    if (!hash) {
        return Err(chain::unreadable(fmt::format("block {}", number)));
    }
    return *hash;
}

/// Returns the subtree of the blocks of `group` that are below `size`. It computes each hash from
/// the header, and checks that the headers form a chain with the blocks around them.
Result<tlog::MemoryTree, chain::ReadFault> hash_group(const chain::ChainView& view, uint64_t group,
                                                      uint64_t size) {
    const uint64_t begin = group * GROUP_BLOCKS;
    const uint64_t end = std::min(begin + GROUP_BLOCKS, size);
    Hash previous;
    if (begin != 0) {
        TRY(previous, stored_hash(view, begin - 1));
    }
    tlog::MemoryTree leaves;
    for (uint64_t number = begin; number < end; ++number) {
        TRY(const auto header, view.header(number));
        if (!header || (number != 0 && header->parent_hash != previous)) {
            return Err(chain::unreadable(fmt::format("the header chain at block {}", number)));
        }
        previous = types::header_hash(*header);
        leaves.append(tlog::leaf_hash(previous));
    }
    TRY(const Hash last, stored_hash(view, end - 1));
    if (last != previous) {
        return Err(chain::unreadable(fmt::format("the header chain at block {}", end - 1)));
    }
    return leaves;
}

/// Returns how many of `records` describe this chain. A block's hash covers all earlier blocks, so
/// those records are the first ones.
Result<size_t, chain::ReadFault> count_matching(const chain::ChainView& view,
                                                std::span<const GroupRecord> records) {
    size_t low = 0;
    size_t high = records.size();
    while (low < high) {
        const size_t middle = low + (high - low) / 2;
        TRY(const auto hash, view.hash_of((middle + 1) * GROUP_BLOCKS - 1));
        if (hash == records[middle].last_block) {
            low = middle + 1;
        } else {
            high = middle;
        }
    }
    return low;
}

}  // namespace

/// Supplies the subtree hashes for one request, for which prepare() has succeeded.
class BlockTree::Reader {
  public:
    Reader(const BlockTree& tree, const chain::ChainView& view, uint64_t size)
        : tree_(tree), view_(view), size_(size) {}

    [[nodiscard]] tlog::SubtreeReader function() {
        return [this](unsigned level, uint64_t index) { return subtree(level, index); };
    }

    /// Returns the root at the request's size together with `path`, or why a read has failed.
    [[nodiscard]] Result<ProvenRoot, Failure> finish(std::optional<tlog::Path> path) {
        const auto root = path ? tlog::compute_root(size_, function()) : std::nullopt;
        if (!path || !root) {
            return Err(fault_);
        }
        return ProvenRoot{*root, *std::move(path)};
    }

  private:
    std::optional<Hash> group_subtree(unsigned level, uint64_t index) const {
        return tree_.groups_.with([&](const auto& groups) { return groups.subtree(level, index); });
    }

    std::optional<Hash> subtree(unsigned level, uint64_t index) {
        if (level >= GROUP_LEVEL) {
            return group_subtree(level - GROUP_LEVEL, index);
        }
        const uint64_t per_group = GROUP_BLOCKS >> level;
        const uint64_t group = index / per_group;
        if (!leaves_.contains(group) && !read_group(group)) {
            return std::nullopt;
        }
        return leaves_[group].subtree(level, index % per_group);
    }

    bool read_group(uint64_t group) {
        auto leaves = hash_group(view_, group, size_);
        if (!leaves) {
            fault_ = std::move(leaves).error();
            return false;
        }
        const auto root = leaves->subtree(GROUP_LEVEL, 0);
        if (root && root != group_subtree(0, group)) {
            fault_.text =
                "this node's block tree does not match its headers: stop the node and "
                "delete geth/block-tree from its data directory";
            return false;
        }
        leaves_[group] = *std::move(leaves);
        return true;
    }

    const BlockTree& tree_;
    const chain::ChainView& view_;
    const uint64_t size_;
    std::map<uint64_t, tlog::MemoryTree> leaves_;
    chain::ReadFault fault_;
};

BlockTree::BlockTree(std::string path) : file_(std::move(path)), in_use_(file_.exists()) {}

uint64_t BlockTree::group_count() const {
    return groups_.with([](const auto& groups) { return groups.size(); });
}

uint64_t BlockTree::ready_size(const chain::ChainView& view) const {
    if (view.blocks_begin() > 1) {
        return 0;
    }
    return std::min(view.head_number() + 1,
                    (group_count() + GROUPS_PER_REQUEST_MAX + 1) * GROUP_BLOCKS - 1);
}

Result<void, Failure> BlockTree::prepare(const chain::ChainView& view, uint64_t size) {
    in_use_ = true;
    if (const uint64_t begin = view.blocks_begin(); begin > 1) {
        return Err(chain::not_here_yet(begin - 1));
    }
    if (size > view.head_number() + 1) {
        return reject(
            Problem::beyond_head,
            fmt::format("tree size {} is beyond this node's chain, which ends at block {}", size,
                        view.head_number()));
    }
    if (size > ready_size(view)) {
        return reject(Problem::tree_not_ready,
                      fmt::format("this node is building its block tree and has hashed {} of {} "
                                  "blocks: retry shortly",
                                  group_count() * GROUP_BLOCKS, size));
    }
    TRY_VOID(extend(view, size / GROUP_BLOCKS));
    return {};
}

Result<void, chain::ReadFault> BlockTree::extend(const chain::ChainView& view, uint64_t count) {
    for (uint64_t group = group_count(); group < count; group = group_count()) {
        TRY(const auto leaves, hash_group(view, group, count * GROUP_BLOCKS));
        const Hash root = leaves.subtree(GROUP_LEVEL, 0).value_or(Hash{});
        groups_.with([&](tlog::MemoryTree& groups) {
            if (groups.size() == group) {  // Another thread may have added it.
                groups.append(root);
            }
        });
    }
    return {};
}

Result<Hash, Failure> BlockTree::root(const chain::ChainView& view, uint64_t size) {
    TRY_VOID(prepare(view, size));
    TRY(const ProvenRoot proven, Reader(*this, view, size).finish(tlog::Path{}));
    return proven.root;
}

Result<ProvenRoot, Failure> BlockTree::prove_inclusion(const chain::ChainView& view,
                                                       uint64_t number, uint64_t size) {
    if (number >= size) {
        return reject(Problem::invalid_request,
                      fmt::format("a tree of size {} does not contain block {}", size, number));
    }
    TRY_VOID(prepare(view, size));
    Reader reader(*this, view, size);
    return reader.finish(tlog::prove_inclusion(number, size, reader.function()));
}

Result<ProvenRoot, Failure> BlockTree::prove_consistency(const chain::ChainView& view,
                                                         uint64_t old_size, uint64_t new_size) {
    if (old_size > new_size) {
        return reject(Problem::invalid_request,
                      fmt::format("the old size {} exceeds the new size {}", old_size, new_size));
    }
    TRY_VOID(prepare(view, new_size));
    Reader reader(*this, view, new_size);
    return reader.finish(tlog::prove_consistency(old_size, new_size, reader.function()));
}

Result<bool, std::string> BlockTree::maintain(const chain::ChainView& view) {
    if (!in_use_ || view.blocks_begin() > 1) {
        return false;
    }
    const auto remember_error = [this](const Result<void, std::string>& result) {
        file_error_ = result ? std::string() : result.error();
    };
    if (!stored_groups_ && file_error_.empty()) {
        remember_error(load(view));
    }
    const uint64_t complete = (view.head_number() + 1) / GROUP_BLOCKS;
    const uint64_t wanted = std::min(complete, group_count() + GROUPS_PER_STEP);
    if (const auto extended = extend(view, wanted); !extended) {
        return Err(extended.error().text);
    }
    if (file_error_.empty()) {
        remember_error(store(view));
    }
    if (wanted == complete && !file_error_.empty()) {
        return Err(std::exchange(file_error_, {}));
    }
    return wanted < complete;
}

Result<void, std::string> BlockTree::load(const chain::ChainView& view) {
    std::vector<GroupRecord> records = file_.read();
    const auto matching = count_matching(view, records);
    if (!matching) {
        return Err(matching.error().text);
    }
    records.resize(*matching);
    tlog::MemoryTree loaded;
    for (const GroupRecord& record : records) {
        loaded.append(record.root);
    }
    groups_.with([&](tlog::MemoryTree& groups) {
        if (loaded.size() > groups.size()) {
            std::swap(groups, loaded);
        }
    });
    TRY_VOID(file_.keep_only(records));
    stored_groups_ = records.size();
    return {};
}

Result<void, std::string> BlockTree::store(const chain::ChainView& view) {
    // A request with a newer view may have added groups that this view does not have.
    const uint64_t count = std::min(group_count(), (view.head_number() + 1) / GROUP_BLOCKS);
    std::vector<GroupRecord> records;
    for (uint64_t group = stored_groups_.value_or(0); group < count; ++group) {
        const auto last_block = stored_hash(view, (group + 1) * GROUP_BLOCKS - 1);
        if (!last_block) {
            return Err(last_block.error().text);
        }
        const auto root =
            groups_.with([&](const auto& groups) { return groups.subtree(0, group); });
        records.push_back({root.value_or(Hash{}), *last_block});
    }
    if (records.empty()) {
        return {};
    }
    auto appended = file_.append(records);
    stored_groups_ = appended ? std::optional(count) : std::nullopt;
    return appended;
}

}  // namespace otento::attestor
