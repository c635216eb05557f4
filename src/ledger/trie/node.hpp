// Trie nodes in memory. A tree of them is persistent in the functional sense: an update makes new
// nodes along the changed paths and shares all others, so that every uncommitted block can hold its
// own root.
//
// A child is known by its hash and need not be in memory. Children whose encoding is shorter than
// 32 bytes are part of their parent's encoding (Yellow Paper appendix D, n(...)) and always in
// memory with it.
//
// Nodes of small subtrees are never stored: they are made again from the flat records, which lie
// in the order of the trie. So every place knows how many leaves are below it, up to that limit.
#pragma once

#include <ledger/trie/path.hpp>

#include <algorithm>
#include <bit>
#include <span>
#include <utility>

namespace otento::trie {

struct Node;

/// Counted reference to a node; null where the node is not in memory. Trees that share nodes belong
/// to one thread.
class NodePtr {
  public:
    NodePtr() noexcept = default;
    NodePtr(const NodePtr& other) noexcept;
    NodePtr(NodePtr&& other) noexcept : node_(std::exchange(other.node_, nullptr)) {}
    NodePtr& operator=(NodePtr other) noexcept {
        std::swap(node_, other.node_);
        return *this;
    }
    ~NodePtr();
    /// Takes over a count, such as the first one of a new node.
    [[nodiscard]] static NodePtr adopt(Node* node) noexcept {
        NodePtr out;
        out.node_ = node;
        return out;
    }

    /// Becomes null and leaves the count as it is.
    void release() noexcept { node_ = nullptr; }

    [[nodiscard]] Node* get() const noexcept { return node_; }
    Node& operator*() const noexcept { return *node_; }
    Node* operator->() const noexcept { return node_; }
    explicit operator bool() const noexcept { return node_ != nullptr; }
    friend bool operator==(const NodePtr&, const NodePtr&) noexcept = default;

  private:
    Node* node_ = nullptr;
};

/// Subtrees of up to so many leaves are not stored.
inline constexpr uint8_t SMALL_LEAVES_MAX = 32;
/// Count of leaves of all larger ones.
inline constexpr uint8_t LARGE = SMALL_LEAVES_MAX + 1;

/// Reference to a node. `hash` is valid for nodes out of memory and for hashed ones of 32 bytes or
/// more, and else zero.
struct Link {
    Hash hash;
    NodePtr node;

    /// The node if it is new or embedded. Does not look at it: most are far away in memory.
    [[nodiscard]] Node* without_hash() const noexcept {
        return hash.is_zero() ? node.get() : nullptr;
    }
};

/// A place below a branch or an extension; empty without leaves.
struct Child : Link {
    uint8_t leaves = 0;  ///< 0, 1 for a leaf, at most LARGE.

    [[nodiscard]] bool empty() const noexcept { return leaves == 0; }
};

enum class NodeKind : uint8_t { leaf, extension, branch };

struct Node {
    uint32_t references = 1;
    NodeKind kind;
    bool hashed = false;     ///< Encoding is final; `embedded` and the parent's hash are valid.
    bool embedded = false;   ///< Encoding is shorter than 32 bytes.
    bool persisted = false;  ///< The store has it, or the flat records it can be made from.
    uint8_t leaves = 0;      ///< Below and including this node, at most LARGE.
    uint32_t stamp = 0;  ///< When it was made, in the caller's count; old nodes may leave memory.

    explicit Node(NodeKind node_kind) noexcept : kind(node_kind) {}
    Node(const Node&) = delete;
    Node& operator=(const Node&) = delete;

    [[nodiscard]] bool large() const noexcept { return leaves == LARGE; }
};

/// Leaf with its whole key; where the leaf hangs says how many nibbles are its own.
struct Leaf : Node {
    Hash key;
    uint32_t value_size = 0;

    [[nodiscard]] static NodePtr make(const Hash& key, BytesView value, uint32_t stamp);
    [[nodiscard]] BytesView value() const noexcept {
        return {reinterpret_cast<const uint8_t*>(this + 1), value_size};
    }

  private:
    Leaf() noexcept : Node(NodeKind::leaf) {}
};

/// Extension from its depth to `end`: the nibbles [depth, end) of `prefix`. The child is a branch.
struct Extension : Node {
    Hash prefix;  ///< Packed nibbles from the root to the child; zero after `end`.
    uint8_t end = 0;
    Link link;

    [[nodiscard]] static NodePtr make(const Path& to_child, Child child, uint32_t stamp);
    [[nodiscard]] Child child() const { return {link, leaves}; }
    [[nodiscard]] Path to_child() const noexcept { return Path::prefix_of(prefix, end); }

  private:
    Extension() noexcept : Node(NodeKind::extension) {}
};

/// Who goes through a list of nodes asks memory for the one so many steps ahead.
inline constexpr size_t PREFETCH_DISTANCE = 8;

/// Calls `visit(nibble)` for the bits of `mask`, from the lowest.
template <typename Visit>
void for_each_nibble(unsigned mask, Visit visit) {
    for (; mask != 0; mask &= mask - 1) {
        visit(static_cast<unsigned>(std::countr_zero(mask)));
    }
}

/// What becomes of one place of a branch.
struct ChildChange {
    uint8_t nibble = 0;
    Child child;
};

/// Branch without a value: keys have one length here. Only the present children take space.
///
/// Most branches get one successor and go soon after. Counting the children that the two share up
/// and down again would fetch each from memory twice. So the first successor is the heir: it takes
/// those counts over, and the old branch holds on to the heir instead. While the old one lives, an
/// heir keeps all its children and has no heir itself, so an old root holds no chain of newer ones.
struct Branch : Node {
    uint8_t child_leaves[16]{};  ///< By nibble.
    uint16_t mask = 0;           ///< Nibbles with a child.
    uint16_t dirty = 0;          ///< Children at other nibbles are hashed and persisted.

    /// @param children  16 places, at least two of them not empty; moved from.
    [[nodiscard]] static NodePtr make(Child* children, uint32_t stamp);
    /// A branch like this one but for `changes`, which ascend by nibble and are moved from. Null,
    /// and nothing is moved, if fewer than two children would be left.
    [[nodiscard]] NodePtr successor(std::span<ChildChange> changes, uint32_t new_stamp);
    /// Lets a child leave memory; false if it has to stay for now.
    [[nodiscard]] bool unload(unsigned nibble) noexcept;
    /// Sets `leaves` from `child_leaves`.
    void count_leaves() noexcept;

    [[nodiscard]] size_t count() const noexcept {
        return static_cast<size_t>(__builtin_popcount(mask));
    }
    /// count() of them, in the order of nibbles.
    [[nodiscard]] Link* links() noexcept { return reinterpret_cast<Link*>(this + 1); }
    [[nodiscard]] const Link* links() const noexcept {
        return reinterpret_cast<const Link*>(this + 1);
    }
    /// Among links(), of a nibble that has a child.
    [[nodiscard]] size_t place_of(unsigned nibble) const noexcept {
        return static_cast<size_t>(std::popcount(mask & ((1U << nibble) - 1)));
    }
    /// Null if there is none.
    [[nodiscard]] Link* link(unsigned nibble) noexcept {
        return (mask & (1U << nibble)) == 0 ? nullptr : links() + place_of(nibble);
    }
    [[nodiscard]] Child child(unsigned nibble) {
        const Link* const found = link(nibble);
        return found == nullptr ? Child{} : Child{*found, child_leaves[nibble]};
    }
    /// Asks memory for the whole of a child that is about to be read; null if it is not there.
    [[gnu::always_inline]] Node* prefetch(unsigned nibble) noexcept {
        const Link* const found = link(nibble);
        if (found == nullptr || !found->node) {
            return nullptr;
        }
        prefetch_node(found->node.get(), child_leaves[nibble]);
        return found->node.get();
    }
    /// Likewise for any node; the leaves below it tell how large it may be. With 0: its head.
    [[gnu::always_inline]] static void prefetch_node(const Node* node, uint8_t leaves) noexcept {
        constexpr size_t CACHE_LINE = 64;
        const size_t bytes = sizeof(Branch) + (std::min<size_t>(leaves, 16) * sizeof(Link));
        for (size_t at = 0; at < bytes; at += CACHE_LINE) {
            __builtin_prefetch(reinterpret_cast<const char*>(node) + at);
        }
    }

  private:
    friend void destroy(Node* node) noexcept;

    Branch() noexcept : Node(NodeKind::branch) {}
    /// Its links are yet to be made.
    [[nodiscard]] static Branch& allocate(unsigned mask, uint32_t stamp);

    uint16_t bequeathed_ = 0;  ///< Nibbles whose links have their count in the heir.
    bool is_heir_ = false;     ///< Of a branch that lives.
    Branch* heir_ = nullptr;   ///< With a count.
};

/// Calls `visit(child)` for the children that are in memory.
template <typename Visit>
void for_each_loaded(Node& node, Visit visit) {
    std::span<Link> links;
    if (node.kind == NodeKind::extension) {
        links = {&static_cast<Extension&>(node).link, 1};
    } else if (node.kind == NodeKind::branch) {
        links = {static_cast<Branch&>(node).links(), static_cast<Branch&>(node).count()};
    }
    for (const Link& link : links) {
        __builtin_prefetch(link.node.get());
    }
    for (const Link& link : links) {
        if (link.node) {
            visit(*link.node);
        }
    }
}

/// Bytes of memory one node takes.
[[nodiscard]] size_t size_bytes(const Node& node) noexcept;

/// Destroys a node nobody refers to, and what it alone refers to.
void destroy(Node* node) noexcept;

inline NodePtr::NodePtr(const NodePtr& other) noexcept : node_(other.node_) {
    if (node_ != nullptr) {
        ++node_->references;
    }
}
inline NodePtr::~NodePtr() {
    if (node_ != nullptr && --node_->references == 0) {
        destroy(node_);
    }
}

}  // namespace otento::trie
