#include <wallet/payments/history.hpp>

#include <common/base/hex.hpp>

#include <fmt/format.h>

#include <charconv>

namespace otento::payments {
namespace {

/// The start of the SQL query for payment history. The caller appends one more condition.
constexpr std::string_view SELECT_ENTRY = R"(
    SELECT e.block, e.position, e.kind, s.name, r.name, e.sender, e.amount, e.category, p.note,
           e.at_ms
    FROM entries e
    LEFT JOIN people s ON s.address = e.sender
    LEFT JOIN people r ON r.address = e.receiver
    LEFT JOIN payments p ON p.tx = e.tx
    WHERE e.at_ms >= $1 AND e.at_ms < $2
      AND (e.block < $3 OR (e.block = $3 AND e.position < $4))
      AND )";

/// The position of a contract event in the chain, used for paging. The default value sorts after
/// every event.
struct Cursor {
    int64_t block = INT64_MAX;
    int64_t position = 0;
};

Outcome<Cursor> read_cursor(const std::string& cursor) {
    Cursor out;
    if (cursor.empty()) {
        return out;
    }
    const size_t point = cursor.find('.');
    const char* const end = cursor.data() + cursor.size();
    const char* const middle = cursor.data() + std::min(point, cursor.size());
    const bool read = point != std::string::npos &&
                      std::from_chars(cursor.data(), middle, out.block).ptr == middle &&
                      std::from_chars(middle + 1, end, out.position).ptr == end;
    return read ? Outcome<Cursor>(out)
                : Err(Error(INVALID_REQUEST,
                            "'before' is not a valid cursor; use the field 'cursor' of an entry "
                            "from the previous page of results"));
}

Outcome<std::vector<Entry>> select_entries(sql::Database& database, std::string_view condition,
                                           const HistoryFilter& filter, int64_t limit,
                                           const std::string& address) {
    TRY(const Cursor before, read_cursor(filter.before));
    std::vector<sql::Value> values{static_cast<int64_t>(filter.from_ms),
                                   static_cast<int64_t>(filter.to_ms), before.block,
                                   before.position, limit};
    if (!address.empty()) {
        values.emplace_back(address);
    }
    TRY(const auto rows, database.run(std::string(SELECT_ENTRY) + std::string(condition) +
                                          " ORDER BY e.block DESC, e.position DESC LIMIT $5",
                                      std::move(values)));
    std::vector<Entry> out;
    for (const sql::Row& row : rows) {
        out.push_back({.cursor = fmt::format("{}.{}", row.number(0), row.number(1)),
                       .kind = row.text(2),
                       .sender = row.text(3),
                       .receiver = row.text(4),
                       .outgoing = !address.empty() && row.text(5) == address,
                       .amount = uint256::parse(row.text(6)).value_or(uint256{}),
                       .category = row.text(7),
                       .note = row.text(8),
                       .at_ms = static_cast<uint64_t>(row.number(9))});
    }
    return out;
}

}  // namespace

Outcome<std::vector<Entry>> read_history(sql::Database& database, const User& caller,
                                         const HistoryFilter& filter, int64_t limit) {
    return select_entries(database, "(e.sender = $6 OR e.receiver = $6) AND e.kind <> 'made'",
                          filter, limit, to_hex0x(caller.address));
}

Outcome<std::vector<Entry>> read_feed(sql::Database& database, const HistoryFilter& filter,
                                      int64_t limit) {
    return select_entries(database, "e.kind = 'bonus'", filter, limit, {});
}

}  // namespace otento::payments
