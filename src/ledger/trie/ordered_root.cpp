#include <ledger/trie/ordered_root.hpp>

#include <common/crypto/keccak.hpp>
#include <ledger/trie/ordered_proof.hpp>
#include <ledger/trie/rlp_write.hpp>

#include <vector>

namespace otento::trie {

const Hash EMPTY_ROOT{{0x56, 0xe8, 0x1f, 0x17, 0x1b, 0xcc, 0x55, 0xa6, 0xff, 0x83, 0x45,
                       0xe6, 0x92, 0xc0, 0xf8, 0x6e, 0x5b, 0x48, 0xe0, 0x1b, 0x99, 0x6c,
                       0xad, 0xc0, 0x01, 0x62, 0x2f, 0xb5, 0xe3, 0x63, 0xb4, 0x21}};

namespace {

constexpr size_t KEY_SIZE_MAX = 64;
constexpr uint32_t NONE = UINT32_MAX;

/// A node between building and hashing. `reference` is what its parent contains: a hash item, or
/// the whole encoding where that is shorter than 32 bytes.
struct BuildNode {
    const uint8_t* key = nullptr;  ///< Of a leaf or an extension; its own nibbles are [from, to).
    size_t from = 0;
    size_t to = 0;
    BytesView value;
    bool branch = false;
    uint32_t below = NONE;  ///< Child of an extension.
    uint32_t children[16] = {};
    uint32_t height = 0;
    uint8_t reference[33] = {};
    uint8_t reference_size = 0;

    [[nodiscard]] BytesView reference_view() const noexcept { return {reference, reference_size}; }
};

/// @param at  So many are known to be.
size_t shared_nibbles(BytesView a, BytesView b, size_t at = 0) noexcept {
    const size_t limit = 2 * std::min(a.size(), b.size());
    while (at < limit && nibble_at(a.data(), at) == nibble_at(b.data(), at)) {
        ++at;
    }
    return at;
}

class Builder {
  public:
    /// @param branch_depths  As StackTrie has them; empty: all are leaves.
    explicit Builder(std::span<const KeyValue> entries, std::span<const uint8_t> branch_depths = {})
        : entries_(entries), branch_depths_(branch_depths) {
        nodes_.reserve(entries.size() + entries.size() / 2 + 8);
    }

    Hash root() {
        const uint32_t top = build(0, entries_.size(), 0);
        hash_all();
        const BytesView item = reference(top);
        return item.size() < Hash::SIZE ? crypto::keccak256(item) : Hash::from(item.subspan(1));
    }

    /// Returns the encoded nodes from the root down to `key`, which must be that of a leaf.
    std::vector<Bytes> prove(BytesView key);

    /// Node over the entries [begin, end), whose keys agree in their first `depth` nibbles.
    /// Recursion is bounded by the key size.
    uint32_t build(size_t begin, size_t end, size_t depth);
    void hash_all() {
        for (const std::span<const uint32_t> level : by_height_) {
            for (size_t at = 0; at < level.size(); at += HASHED_AT_ONCE) {
                hash_nodes(level.subspan(at, std::min(HASHED_AT_ONCE, level.size() - at)));
            }
        }
    }
    /// After hash_all().
    [[nodiscard]] BytesView reference(uint32_t node) const noexcept {
        return nodes_[node].reference_view();
    }

  private:
    /// An extension over the nibbles [from, to) of `key`, if there are any.
    uint32_t extend(uint32_t branch, BytesView key, size_t from, size_t to);
    uint32_t build_branch(size_t begin, size_t end, size_t depth);
    uint32_t add(const BuildNode& node) {
        const auto index = static_cast<uint32_t>(nodes_.size());
        nodes_.push_back(node);
        if (node.reference_size == 0) {
            by_height_.resize(std::max(by_height_.size(), node.height + size_t{1}));
            by_height_[node.height].push_back(index);
        }
        return index;
    }
    void encode(const BuildNode& node, Bytes& out) const;
    void hash_nodes(std::span<const uint32_t> indices);

    std::span<const KeyValue> entries_;
    std::span<const uint8_t> branch_depths_;
    std::vector<BuildNode> nodes_;
    std::vector<std::vector<uint32_t>> by_height_;
    Bytes scratch_;
};

uint32_t Builder::build(size_t begin, size_t end, size_t depth) {
    const BytesView first = entries_[begin].key;
    if (end - begin == 1 && !branch_depths_.empty() && branch_depths_[begin] != 0) {
        BuildNode hashed;
        std::ranges::copy(entries_[begin].value, hashed.reference);
        hashed.reference_size = static_cast<uint8_t>(entries_[begin].value.size());
        return extend(add(hashed), first, depth, branch_depths_[begin]);
    }
    if (end - begin == 1) {
        BuildNode leaf;
        leaf.key = first.data();
        leaf.from = depth;
        leaf.to = 2 * first.size();
        leaf.value = entries_[begin].value;
        return add(leaf);
    }
    const size_t at = shared_nibbles(first, entries_[end - 1].key, depth);
    return extend(build_branch(begin, end, at), first, depth, at);
}

std::vector<Bytes> Builder::prove(BytesView key) {
    uint32_t at = build(0, entries_.size(), 0);
    hash_all();
    std::vector<Bytes> proof;
    for (size_t depth = 0; at != NONE;) {
        const BuildNode& node = nodes_[at];
        if (proof.empty() || node.reference_size > Hash::SIZE) {
            encode(node, proof.emplace_back());
        }
        at = node.branch ? node.children[nibble_at(key.data(), depth)] : node.below;
        depth = node.branch ? depth + 1 : node.to;
    }
    return proof;
}

uint32_t Builder::extend(uint32_t branch, BytesView key, size_t from, size_t to) {
    if (from == to) {
        return branch;
    }
    BuildNode extension;
    extension.key = key.data();
    extension.from = from;
    extension.to = to;
    extension.below = branch;
    extension.height = nodes_[branch].height + 1;
    return add(extension);
}

uint32_t Builder::build_branch(size_t begin, size_t end, size_t depth) {
    BuildNode branch;
    branch.branch = true;
    std::fill(std::begin(branch.children), std::end(branch.children), NONE);
    if (2 * entries_[begin].key.size() == depth) {
        branch.value = entries_[begin++].value;
    }
    while (begin < end) {
        const uint8_t nibble = nibble_at(entries_[begin].key.data(), depth);
        size_t next = begin + 1;
        while (next < end && nibble_at(entries_[next].key.data(), depth) == nibble) {
            ++next;
        }
        const uint32_t child = build(begin, next, depth + 1);
        branch.children[nibble] = child;
        branch.height = std::max(branch.height, nodes_[child].height + 1);
        begin = next;
    }
    return add(branch);
}

void Builder::encode(const BuildNode& node, Bytes& out) const {
    if (node.branch) {
        size_t payload = rlp_string_size(node.value);
        for (const uint32_t child : node.children) {
            payload += child == NONE ? 1 : nodes_[child].reference_size;
        }
        rlp_write_header(out, payload, 0xc0);
        for (const uint32_t child : node.children) {
            if (child == NONE) {
                out.push_back(0x80);
            } else {
                append(out, nodes_[child].reference_view());
            }
        }
        rlp_write_string(out, node.value);
        return;
    }
    const bool leaf = node.below == NONE;
    uint8_t buffer[1 + KEY_SIZE_MAX];
    const BytesView path{buffer, hex_prefix(node.key, node.from, node.to, leaf, buffer)};
    const size_t rest =
        leaf ? rlp_string_size(node.value) : size_t{nodes_[node.below].reference_size};
    rlp_write_header(out, rlp_string_size(path) + rest, 0xc0);
    rlp_write_string(out, path);
    if (leaf) {
        rlp_write_string(out, node.value);
    } else {
        append(out, nodes_[node.below].reference_view());
    }
}

void Builder::hash_nodes(std::span<const uint32_t> indices) {
    Bytes& encoded = scratch_;
    encoded.clear();
    std::vector<std::pair<uint32_t, size_t>> starts;
    starts.reserve(indices.size());
    for (const uint32_t index : indices) {
        BuildNode& node = nodes_[index];
        const size_t start = encoded.size();
        encode(node, encoded);
        const size_t size = encoded.size() - start;
        if (size < 32) {
            std::memcpy(node.reference, encoded.data() + start, size);
            node.reference_size = static_cast<uint8_t>(size);
            encoded.resize(start);
        } else {
            starts.emplace_back(index, start);
        }
    }
    std::vector<BytesView> inputs;
    inputs.reserve(starts.size());
    for (size_t i = 0; i < starts.size(); ++i) {
        const size_t end = i + 1 < starts.size() ? starts[i + 1].second : encoded.size();
        inputs.emplace_back(encoded.data() + starts[i].second, end - starts[i].second);
    }
    std::vector<Hash> hashes(inputs.size());
    crypto::keccak256_many(inputs.data(), inputs.size(), hashes.data());
    for (size_t i = 0; i < starts.size(); ++i) {
        BuildNode& node = nodes_[starts[i].first];
        node.reference[0] = 0x80 + 32;
        std::memcpy(node.reference + 1, hashes[i].data(), 32);
        node.reference_size = 33;
    }
}

/// rlp(i) of an index below 2^32.
struct IndexKey {
    uint8_t bytes[5];
    uint8_t size;
};

IndexKey index_key(uint32_t index) noexcept {
    IndexKey out{};
    if (index == 0) {
        out.bytes[0] = 0x80;
        out.size = 1;
        return out;
    }
    if (index < 0x80) {
        out.bytes[0] = static_cast<uint8_t>(index);
        out.size = 1;
        return out;
    }
    uint8_t be[4];
    store_be(be, index);
    const auto zeros = static_cast<size_t>(__builtin_clz(index)) / 8;
    out.bytes[0] = static_cast<uint8_t>(0x80 + 4 - zeros);
    std::memcpy(out.bytes + 1, be + zeros, 4 - zeros);
    out.size = static_cast<uint8_t>(5 - zeros);
    return out;
}

/// Returns the entries that map rlp(i) to items[i], sorted by key. They refer to `keys`.
std::vector<KeyValue> indexed_entries(std::span<const BytesView> items,
                                      std::vector<IndexKey>& keys) {
    ASSERT(items.size() < UINT32_MAX);
    const auto count = static_cast<uint32_t>(items.size());
    keys.resize(count);
    std::vector<KeyValue> entries;
    entries.reserve(count);
    const auto add = [&](uint32_t index) {
        keys[index] = index_key(index);
        entries.push_back({{keys[index].bytes, keys[index].size}, items[index]});
    };
    // Order of the encoded keys: 1 to 127, then 0 (0x80), then the longer ones.
    for (uint32_t i = 1; i < std::min<uint32_t>(count, 0x80); ++i) {
        add(i);
    }
    if (count > 0) {
        add(0);
    }
    for (uint32_t i = 0x80; i < count; ++i) {
        add(i);
    }
    return entries;
}

}  // namespace

Hash root_of_sorted(std::span<const KeyValue> entries) {
    if (entries.empty()) {
        return EMPTY_ROOT;
    }
    for (const KeyValue& entry : entries) {
        ASSERT(entry.key.size() <= KEY_SIZE_MAX);
        ASSERT(!entry.value.empty());
    }
    return Builder(entries).root();
}

Hash root_of(std::span<const BytesView> items) {
    std::vector<IndexKey> keys;
    return root_of_sorted(indexed_entries(items, keys));
}

std::vector<Bytes> prove_item(std::span<const BytesView> items, size_t index) {
    ASSERT(index < items.size());
    std::vector<IndexKey> keys;
    const std::vector<KeyValue> entries = indexed_entries(items, keys);
    return Builder(entries).prove({keys[index].bytes, keys[index].size});
}

void StackTrie::add(const Hash& key, BytesView value) {
    constexpr size_t ENTRIES_MAX = 2048;  // A collapse leaves 15 for each nibble at most.
    ASSERT(!value.empty());
    push(key, value, 0);
    if (sizes_.size() >= ENTRIES_MAX) {
        collapse();
    }
}

Hash StackTrie::root() const {
    return sizes_.empty() ? EMPTY_ROOT : Builder(entries(), branch_depths_).root();
}

void StackTrie::push(BytesView key, BytesView value, uint8_t branch_depth) {
    append(bytes_, key);
    append(bytes_, value);
    sizes_.push_back(static_cast<uint32_t>(value.size()));
    branch_depths_.push_back(branch_depth);
}

std::vector<KeyValue> StackTrie::entries() const {
    std::vector<KeyValue> out;
    out.reserve(sizes_.size());
    BytesView rest(bytes_);
    for (const size_t size : sizes_) {
        out.push_back({.key = rest.first(Hash::SIZE), .value = rest.subspan(Hash::SIZE, size)});
        rest = rest.subspan(Hash::SIZE + size);
    }
    return out;
}

/// Leaves one entry for each subtree that branches off the path to the newest key.
void StackTrie::collapse() {
    const StackTrie old = std::exchange(*this, {});
    bytes_.reserve(old.bytes_.capacity());
    const std::vector<KeyValue> all = old.entries();
    Builder builder(all, old.branch_depths_);
    struct Subtree {
        size_t first;
        size_t depth = 0;
        uint32_t branch = NONE;  ///< None of a single entry.
    };
    std::vector<Subtree> subtrees;
    for (size_t begin = 0, end = 1; begin < all.size(); begin = end++) {
        const size_t fork = shared_nibbles(all[begin].key, all.back().key);
        while (end < all.size() && shared_nibbles(all[begin].key, all[end].key, fork) > fork) {
            ++end;
        }
        Subtree& subtree = subtrees.emplace_back(Subtree{.first = begin});
        if (end - begin > 1) {
            subtree.depth = shared_nibbles(all[begin].key, all[end - 1].key, fork);
            subtree.branch = builder.build(begin, end, subtree.depth);
        }
    }
    builder.hash_all();
    for (const auto& [first, depth, branch] : subtrees) {
        if (branch == NONE) {
            push(all[first].key, all[first].value, old.branch_depths_[first]);
        } else {
            push(all[first].key, builder.reference(branch), static_cast<uint8_t>(depth));
        }
    }
}

}  // namespace otento::trie
