#include <ledger/trie/node.hpp>

#include <new>
#include <numeric>
#include <vector>

namespace otento::trie {

static_assert(alignof(Link) <= alignof(Branch));

NodePtr Leaf::make(const Hash& key, BytesView value, uint32_t stamp) {
    ASSERT(!value.empty());
    void* const memory = ::operator new(sizeof(Leaf) + value.size());
    Leaf* const leaf = ::new (memory) Leaf;
    leaf->key = key;
    leaf->stamp = stamp;
    leaf->leaves = 1;
    leaf->value_size = static_cast<uint32_t>(value.size());
    std::memcpy(reinterpret_cast<uint8_t*>(leaf + 1), value.data(), value.size());
    return NodePtr::adopt(leaf);
}

NodePtr Extension::make(const Path& to_child, Child child, uint32_t stamp) {
    void* const memory = ::operator new(sizeof(Extension));
    Extension* const extension = ::new (memory) Extension;
    extension->prefix = to_child.packed;
    extension->end = to_child.length;
    extension->leaves = child.leaves;
    extension->link = std::move(child);
    extension->stamp = stamp;
    return NodePtr::adopt(extension);
}

Branch& Branch::allocate(unsigned mask, uint32_t stamp) {
    const auto count = static_cast<size_t>(std::popcount(mask));
    ASSERT(count >= 2);
    Branch& out = *::new (::operator new(sizeof(Branch) + (count * sizeof(Link)))) Branch;
    out.mask = static_cast<uint16_t>(mask);
    out.stamp = stamp;
    return out;
}

void Branch::count_leaves() noexcept {
    const unsigned sum = std::accumulate(std::begin(child_leaves), std::end(child_leaves), 0U);
    leaves = static_cast<uint8_t>(std::min<unsigned>(LARGE, sum));
}

NodePtr Branch::make(Child* children, uint32_t stamp) {
    unsigned mask = 0;
    for (unsigned i = 0; i < 16; ++i) {
        mask |= children[i].empty() ? 0 : 1U << i;
    }
    Branch& out = allocate(mask, stamp);
    out.dirty = out.mask;
    Link* to = out.links();
    for_each_nibble(mask, [&](unsigned nibble) {
        out.child_leaves[nibble] = children[nibble].leaves;
        ::new (to++) Link(std::move(children[nibble]));
    });
    out.count_leaves();
    return NodePtr::adopt(&out);
}

NodePtr Branch::successor(std::span<ChildChange> changes, uint32_t new_stamp) {
    unsigned kept = mask;
    unsigned made = 0;
    for (const auto& [nibble, changed] : changes) {
        kept &= ~(1U << nibble);
        made |= changed.empty() ? 0 : 1U << nibble;
    }
    if (std::popcount(kept | made) < 2) {
        return {};
    }
    Branch& next = allocate(kept | made, new_stamp);
    next.dirty = static_cast<uint16_t>(made | (persisted ? 0 : kept & dirty));
    next.is_heir_ = heir_ == nullptr && !is_heir_;
    for_each_nibble(kept, [&](unsigned nibble) {
        const Link& from = links()[place_of(nibble)];
        ::new (next.links() + next.place_of(nibble))
            Link{from.hash, next.is_heir_ ? NodePtr::adopt(from.node.get()) : from.node};
    });
    std::ranges::copy(child_leaves, next.child_leaves);
    for (auto& [nibble, changed] : changes) {
        next.child_leaves[nibble] = changed.leaves;
        if (!changed.empty()) {
            ::new (next.links() + next.place_of(nibble)) Link(std::move(changed));
        }
    }
    next.count_leaves();
    if (next.is_heir_) {
        heir_ = &next;
        ++next.references;
        bequeathed_ = static_cast<uint16_t>(kept);
    }
    return NodePtr::adopt(&next);
}

bool Branch::unload(unsigned nibble) noexcept {
    if (is_heir_) {
        return false;
    }
    NodePtr& below = links()[place_of(nibble)].node;
    if ((bequeathed_ & (1U << nibble)) != 0) {
        below.release();
    }
    below = {};
    return true;
}

size_t size_bytes(const Node& node) noexcept {
    constexpr size_t ALLOCATION = 16;  // What an allocator adds, roughly.
    switch (node.kind) {
        case NodeKind::leaf:
            return ALLOCATION + sizeof(Leaf) + static_cast<const Leaf&>(node).value_size;
        case NodeKind::extension:
            return ALLOCATION + sizeof(Extension);
        case NodeKind::branch:
            break;
    }
    return ALLOCATION + sizeof(Branch) + static_cast<const Branch&>(node).count() * sizeof(Link);
}

// Breadth first, so that the nodes to come can be fetched meanwhile.
void destroy(Node* node) noexcept {
    static_assert(std::is_trivially_destructible_v<Leaf> &&
                  std::is_trivially_destructible_v<Branch>);
    struct Count {
        Node* node;
        uint8_t leaves;  ///< Below a child; 0 for an heir.
    };
    std::vector<Count> counts;
    const auto take_apart = [&](Node* dead) {
        if (dead->kind == NodeKind::extension) {
            static_cast<Extension*>(dead)->~Extension();
        } else if (dead->kind == NodeKind::branch) {
            auto& branch = static_cast<Branch&>(*dead);
            for_each_nibble(branch.mask & ~unsigned{branch.bequeathed_}, [&](unsigned nibble) {
                if (const NodePtr& below = branch.links()[branch.place_of(nibble)].node) {
                    counts.push_back({below.get(), branch.child_leaves[nibble]});
                }
            });
            if (branch.heir_ != nullptr) {
                counts.push_back({branch.heir_, 0});
            }
        }
        ::operator delete(static_cast<void*>(dead));
    };
    take_apart(node);
    for (size_t i = 0; i < counts.size(); ++i) {
        const Count& ahead = counts[std::min(i + PREFETCH_DISTANCE, counts.size() - 1)];
        Branch::prefetch_node(ahead.node, ahead.leaves);
        const auto [held, leaves] = counts[i];
        if (leaves == 0) {
            static_cast<Branch*>(held)->is_heir_ = false;
        }
        if (--held->references == 0) {
            take_apart(held);
        }
    }
}

}  // namespace otento::trie
