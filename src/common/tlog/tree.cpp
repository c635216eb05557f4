#include <common/tlog/tree.hpp>

#include <common/crypto/precompiles.hpp>

#include <algorithm>
#include <bit>

namespace otento::tlog {
namespace {

constexpr uint8_t LEAF_PREFIX = 0x00;
constexpr uint8_t NODE_PREFIX = 0x01;

/// The leaves from `begin` up to, but not including, `end`.
struct LeafRange {
    uint64_t begin = 0;
    uint64_t end = 0;

    [[nodiscard]] uint64_t size() const noexcept { return end - begin; }
    /// Returns the first leaf of the right child. The range must have at least two leaves.
    [[nodiscard]] uint64_t split() const noexcept { return begin + std::bit_floor(size() - 1); }
};

/// Returns the hash of the node that covers `range`, which must be a node of some tree.
std::optional<Hash> range_hash(LeafRange range, const SubtreeReader& read) {
    if (std::has_single_bit(range.size())) {
        const auto level = static_cast<unsigned>(std::countr_zero(range.size()));
        return read(level, range.begin >> level);
    }
    const auto left = range_hash({range.begin, range.split()}, read);
    const auto right = left ? range_hash({range.split(), range.end}, read) : std::nullopt;
    if (!left || !right) {
        return std::nullopt;
    }
    return node_hash(*left, *right);
}

/// A node on the way up to the root, and the siblings on that way, lowest first.
struct Route {
    LeafRange start;
    std::vector<LeafRange> siblings;
};

/// Descends from the root of `size` leaves towards `leaf`, until `arrived` accepts a node.
Route descend(uint64_t leaf, uint64_t size, const auto& arrived) {
    Route route{{0, size}, {}};
    while (!arrived(route.start)) {
        const uint64_t split = route.start.split();
        if (leaf < split) {
            route.siblings.push_back({split, route.start.end});
            route.start.end = split;
        } else {
            route.siblings.push_back({route.start.begin, split});
            route.start.begin = split;
        }
    }
    std::ranges::reverse(route.siblings);
    return route;
}

Route inclusion_route(uint64_t index, uint64_t size) {
    return descend(index, size, [](LeafRange node) { return node.size() == 1; });
}

/// Starts at the highest node of the new tree that ends where the old tree ends.
Route consistency_route(uint64_t old_size, uint64_t new_size) {
    return descend(old_size - 1, new_size, [&](LeafRange node) { return node.end == old_size; });
}

std::optional<Path> hashes_of(const std::vector<LeafRange>& nodes, const SubtreeReader& read) {
    Path path;
    for (const LeafRange node : nodes) {
        const auto hash = range_hash(node, read);
        if (!hash) {
            return std::nullopt;
        }
        path.push_back(*hash);
    }
    return path;
}

Hash empty_tree_root() {
    return crypto::sha256({});
}

}  // namespace

Hash leaf_hash(BytesView entry) {
    Bytes input(1 + entry.size(), LEAF_PREFIX);
    std::ranges::copy(entry, input.begin() + 1);
    return crypto::sha256(input);
}

Hash node_hash(const Hash& left, const Hash& right) {
    std::array<uint8_t, 1 + 2 * Hash::SIZE> input{NODE_PREFIX};
    std::ranges::copy(left, input.begin() + 1);
    std::ranges::copy(right, input.begin() + 1 + Hash::SIZE);
    return crypto::sha256(input);
}

std::optional<Hash> compute_root(uint64_t size, const SubtreeReader& read) {
    if (size == 0) {
        return empty_tree_root();
    }
    return range_hash({0, size}, read);
}

std::optional<Path> prove_inclusion(uint64_t index, uint64_t size, const SubtreeReader& read) {
    if (index >= size) {
        return std::nullopt;
    }
    return hashes_of(inclusion_route(index, size).siblings, read);
}

std::optional<Path> prove_consistency(uint64_t old_size, uint64_t new_size,
                                      const SubtreeReader& read) {
    if (old_size > new_size) {
        return std::nullopt;
    }
    if (old_size == 0) {
        return Path{};
    }
    Route route = consistency_route(old_size, new_size);
    // A start at leaf 0 is the old root, which the verifier already has.
    if (route.start.begin != 0) {
        route.siblings.insert(route.siblings.begin(), route.start);
    }
    return hashes_of(route.siblings, read);
}

bool verify_inclusion(const Hash& leaf, uint64_t index, std::span<const Hash> path,
                      const TreeHead& tree) {
    if (index >= tree.size) {
        return false;
    }
    const Route route = inclusion_route(index, tree.size);
    if (route.siblings.size() != path.size()) {
        return false;
    }
    Hash hash = leaf;
    for (size_t i = 0; i < path.size(); ++i) {
        const bool on_left = route.siblings[i].begin < index;
        hash = on_left ? node_hash(path[i], hash) : node_hash(hash, path[i]);
    }
    return hash == tree.root;
}

bool verify_consistency(const TreeHead& older, std::span<const Hash> path, const TreeHead& newer) {
    if (older.size > newer.size) {
        return false;
    }
    if (older.size == 0) {
        return path.empty() && older.root == empty_tree_root() &&
               (newer.size != 0 || newer.root == older.root);
    }
    const Route route = consistency_route(older.size, newer.size);
    const size_t first_sibling = route.start.begin == 0 ? 0 : 1;
    if (path.size() != first_sibling + route.siblings.size()) {
        return false;
    }
    Hash old_hash = first_sibling == 0 ? older.root : path[0];
    Hash new_hash = old_hash;
    for (size_t i = 0; i < route.siblings.size(); ++i) {
        const Hash& sibling = path[first_sibling + i];
        if (route.siblings[i].begin < older.size) {
            old_hash = node_hash(sibling, old_hash);
            new_hash = node_hash(sibling, new_hash);
        } else {
            new_hash = node_hash(new_hash, sibling);
        }
    }
    return old_hash == older.root && new_hash == newer.root;
}

void RootBuilder::append(const Hash& leaf) {
    Hash hash = leaf;
    for (int merges = std::countr_one(size_); merges > 0; --merges) {
        hash = node_hash(peaks_.back(), hash);
        peaks_.pop_back();
    }
    peaks_.push_back(hash);
    ++size_;
}

Hash RootBuilder::root() const {
    if (peaks_.empty()) {
        return empty_tree_root();
    }
    Hash hash = peaks_.back();
    for (size_t i = peaks_.size() - 1; i > 0; --i) {
        hash = node_hash(peaks_[i - 1], hash);
    }
    return hash;
}

void MemoryTree::append(const Hash& leaf) {
    Hash hash = leaf;
    for (size_t level = 0;; ++level) {
        if (level == levels_.size()) {
            levels_.emplace_back();
        }
        std::vector<Hash>& row = levels_[level];
        row.push_back(hash);
        if (row.size() % 2 != 0) {
            return;
        }
        hash = node_hash(row[row.size() - 2], row.back());
    }
}

void MemoryTree::truncate(uint64_t size) {
    for (std::vector<Hash>& row : levels_) {
        row.resize(std::min<uint64_t>(row.size(), size));
        size /= 2;
    }
}

uint64_t MemoryTree::size() const noexcept {
    return levels_.empty() ? 0 : levels_.front().size();
}

std::optional<Hash> MemoryTree::subtree(unsigned level, uint64_t index) const {
    if (level >= levels_.size() || index >= levels_[level].size()) {
        return std::nullopt;
    }
    return levels_[level][index];
}

SubtreeReader MemoryTree::reader() const {
    return [this](unsigned level, uint64_t index) { return subtree(level, index); };
}

}  // namespace otento::tlog
