// Implements the functions of mpt.hpp that decide which trie nodes are written to the store and
// which are evicted from memory.
#include <ledger/trie/mpt.hpp>

namespace otento::trie {
namespace {

/// Calls `visit(link)` for each child of the trie node `node` that is loaded in memory and has more
/// than SMALL_LEAVES_MAX leaves below it. During each call, `path` is that child's path.
template <typename Visit>
void for_each_large(Node& node, Path& path, Visit&& visit) {
    if (node.kind == NodeKind::extension) {
        auto& extension = static_cast<Extension&>(node);
        if (extension.link.node) {
            const Path here = std::exchange(path, extension.to_child());
            visit(extension.link);
            path = here;
        }
    } else if (node.kind == NodeKind::branch) {
        auto& branch = static_cast<Branch&>(node);
        for (unsigned nibble = 0; nibble < 16; ++nibble) {
            Link* const link = branch.link(nibble);
            if (branch.child_leaves[nibble] == LARGE && link->node) {
                path.push(static_cast<uint8_t>(nibble));
                visit(*link);
                path.pop();
            }
        }
    }
}

void visit_dirty(Node& node, Path& path,
                 const std::function<void(const Path&, const Node&)>& visit) {
    if (node.persisted || !node.large()) {
        return;
    }
    if (!node.embedded) {
        visit(path, node);
    }
    for_each_large(node, path, [&](Link& link) { visit_dirty(*link.node, path, visit); });
}

size_t mark(Node& node) {
    if (std::exchange(node.persisted, true)) {
        return 0;
    }
    size_t bytes = 0;
    if (node.kind != NodeKind::branch) {
        for_each_loaded(node, [&](Node& below) { bytes += mark(below); });
        return bytes;
    }
    auto& branch = static_cast<Branch&>(node);
    unsigned due = branch.dirty;
    for (unsigned nibble = 0; nibble < 16; ++nibble) {
        due |= static_cast<unsigned>(branch.child_leaves[nibble] == 1) << nibble;
    }
    unsigned loaded = 0;
    for_each_nibble(due, [&](unsigned nibble) {
        loaded |= branch.prefetch(nibble) != nullptr ? 1U << nibble : 0;
    });
    for_each_nibble(loaded, [&](unsigned nibble) {
        Node& below = *branch.links()[branch.place_of(nibble)].node;
        bytes += mark(below);
        if (below.kind == NodeKind::leaf && !below.embedded) {
            const size_t size = size_bytes(below);
            bytes += branch.unload(nibble) ? size : 0;
        }
    });
    return bytes;
}

void sum_ages(Node& node, uint32_t now, std::span<size_t, 33> ages) {
    ages[static_cast<size_t>(std::bit_width(now - node.stamp))] += size_bytes(node);
    for_each_loaded(node, [&](Node& below) { sum_ages(below, now, ages); });
}

size_t drop(Node& node, uint32_t stamp) {
    const auto is_old = [&](const NodePtr& below) {
        return below && below->persisted && !below->embedded && below->stamp < stamp;
    };
    if (node.kind == NodeKind::extension) {
        if (NodePtr& below = static_cast<Extension&>(node).link.node; is_old(below)) {
            below = {};
        }
    } else if (node.kind == NodeKind::branch) {
        auto& branch = static_cast<Branch&>(node);
        for_each_nibble(branch.mask, [&](unsigned nibble) {
            if (is_old(branch.links()[branch.place_of(nibble)].node)) {
                // Nodes that stay loaded are counted below.
                static_cast<void>(branch.unload(nibble));
            }
        });
    }
    size_t bytes = size_bytes(node);
    for_each_loaded(node, [&](Node& below) { bytes += drop(below, stamp); });
    return bytes;
}

}  // namespace

void visit_unpersisted(const Root& root,
                       const std::function<void(const Path&, const Node&)>& visit) {
    if (root.node) {
        Path path;
        visit_dirty(*root.node, path, visit);
    }
}

size_t mark_persisted(const Root& root) {
    return root.node ? mark(*root.node) : 0;
}

size_t drop_older(const Root& root, uint32_t stamp) {
    return root.node ? drop(*root.node, stamp) : 0;
}

void sum_by_age(const Root& root, uint32_t now, std::span<size_t, 33> ages) {
    if (root.node) {
        sum_ages(*root.node, now, ages);
    }
}

}  // namespace otento::trie
