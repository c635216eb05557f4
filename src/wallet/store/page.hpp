// One page of a list.
#pragma once

#include <string>
#include <vector>

namespace otento::store {

template <typename Item>
struct Page {
    std::vector<Item> items{};
    std::string next{};  ///< The cursor of the next page, or empty if this is the last one.
};

/// Returns the first `limit` items as a page. `cursor_of(item)` returns the cursor after an item.
template <typename Item, typename CursorOf>
[[nodiscard]] Page<Item> page_of(std::vector<Item> items, size_t limit, const CursorOf& cursor_of) {
    if (items.size() <= limit) {
        return {.items = std::move(items)};
    }
    items.resize(limit);
    std::string next = cursor_of(items.back());
    return {.items = std::move(items), .next = std::move(next)};
}

}  // namespace otento::store
