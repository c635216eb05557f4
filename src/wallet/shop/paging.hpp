// Pages of rows that are sorted by their creation time and ID.
#pragma once

#include <wallet/shop/services.hpp>
#include <wallet/store/page.hpp>

#include <algorithm>
#include <tuple>

namespace otento::shop {

/// The position of a row in a list.
struct Position {
    int64_t created_ms = 0;
    std::string id{};

    /// Returns the cursor that clients send to get the rows after this one.
    [[nodiscard]] std::string cursor() const;
    /// Parses a cursor. Fails with INVALID_REQUEST.
    [[nodiscard]] static Outcome<Position> parse(std::string_view cursor);
};

struct PageQuery {
    std::optional<Position> after{};  ///< The last row of the previous page.
    size_t limit = 20;
};

using store::Page;

/// Returns the first `limit` items as a page. An item has the member `position`.
template <typename Item>
[[nodiscard]] Page<Item> page_of(std::vector<Item> items, size_t limit) {
    return store::page_of(std::move(items), limit,
                          [](const Item& item) { return item.position.cursor(); });
}

/// Sorts the results of several queries into one list, newest first.
template <typename Item>
void sort_newest_first(std::vector<Item>& items) {
    std::ranges::sort(items, [](const Item& left, const Item& right) {
        return std::tie(left.position.created_ms, left.position.id) >
               std::tie(right.position.created_ms, right.position.id);
    });
}

/// The end of a query for a page of the table `r`, newest first, and its values $1 to $3.
inline constexpr std::string_view NEWEST_FIRST =
    "(r.created_ms, r.id) < ($1, $2) ORDER BY r.created_ms DESC, r.id DESC LIMIT $3";
[[nodiscard]] std::vector<sql::Value> newest_first_values(const PageQuery& query);

}  // namespace otento::shop
