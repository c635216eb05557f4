#include <wallet/shop/paging.hpp>

#include <fmt/format.h>

#include <charconv>

namespace otento::shop {

std::string Position::cursor() const {
    return fmt::format("{}.{}", created_ms, id);
}

Outcome<Position> Position::parse(std::string_view cursor) {
    Position out;
    const char* const end = cursor.data() + cursor.size();
    const auto [point, error] = std::from_chars(cursor.data(), end, out.created_ms);
    if (error != std::errc() || point == end || *point != '.') {
        return fail(INVALID_REQUEST, msg::cursor_invalid());
    }
    out.id.assign(point + 1, end);
    return out;
}

std::vector<sql::Value> newest_first_values(const PageQuery& query) {
    const Position after = query.after.value_or(Position{.created_ms = INT64_MAX});
    return {after.created_ms, after.id, static_cast<int64_t>(query.limit + 1)};
}

}  // namespace otento::shop
