#include <wallet/payments/history.hpp>

#include <common/base/hex.hpp>

#include <fmt/format.h>

#include <algorithm>
#include <charconv>

namespace otento::payments {
namespace {

/// Selects a page of entries by one index. The caller supplies the condition for that index.
/// Adding 0 keeps the database from choosing the index on `at_ms` instead.
constexpr std::string_view SELECT_PAGE = R"(
    SELECT * FROM (
        SELECT * FROM entries
        WHERE {} AND at_ms + 0 >= $1 AND at_ms + 0 < $2
          AND block >= $6 AND block <= $3 AND (block < $3 OR position < $4)
        ORDER BY block DESC, position DESC LIMIT $5) page)";

/// Adds names and messages to the entries of one or more pages.
constexpr std::string_view SELECT_ENTRIES = R"(
    SELECT e.block, e.position, e.kind, s.name, r.name, e.sender, e.amount, e.category, p.note,
           e.at_ms, e.receiver, s.id, r.id, p.id, e.tx
    FROM (SELECT * FROM ({}) pages ORDER BY block DESC, position DESC LIMIT $5) e
    LEFT JOIN people s ON s.address = e.sender
    LEFT JOIN people r ON r.address = e.receiver
    LEFT JOIN payments p ON p.tx = e.tx
    ORDER BY e.block DESC, e.position DESC)";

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

/// Returns the first block with an entry at or after this time, or INT64_MAX if there is none.
Outcome<int64_t> first_block_at(sql::Database& database, int64_t time_ms) {
    TRY(const auto rows,
        database.run("SELECT block FROM entries WHERE at_ms >= $1 ORDER BY at_ms, block LIMIT 1",
                     {time_ms}));
    return rows.empty() ? INT64_MAX : rows[0].number(0);
}

Entry entry_of(const sql::Row& row, const std::string& own_address) {
    static const std::string NOBODY = to_hex0x(Address{});
    const bool burn = row.text(10) == NOBODY;
    return {.cursor = fmt::format("{}.{}", row.number(0), row.number(1)),
            .kind = row.text(2),
            .type = burn                    ? "burn"
                    : row.text(5) == NOBODY ? "mint"
                                            : row.text(2),
            .payment_id = row.text(13),
            .transaction = row.text(14),
            .from = {.id = row.text(11), .address = row.text(5)},
            .to = {.id = row.text(12), .address = row.text(10)},
            .sender = row.text(3),
            .receiver = burn ? "Treasury" : row.text(4),
            .outgoing = row.text(5) == own_address,
            .amount = uint256::parse(row.text(6)).value_or(uint256{}),
            .category = row.text(7),
            .note = row.text(8),
            .at_ms = static_cast<uint64_t>(row.number(9))};
}

Outcome<std::vector<Entry>> select_entries(sql::Database& database, std::string_view statement,
                                           const HistoryFilter& filter, int64_t limit,
                                           const std::string& address) {
    TRY(Cursor before, read_cursor(filter.before));
    const auto from_ms = static_cast<int64_t>(std::min<uint64_t>(filter.from_ms, INT64_MAX));
    const auto to_ms = static_cast<int64_t>(std::min<uint64_t>(filter.to_ms, INT64_MAX));
    // The indexes are sorted by block, so a time range must become a range of blocks.
    int64_t first_block = 0;
    if (from_ms != 0) {
        TRY(first_block, first_block_at(database, from_ms));
    }
    if (to_ms != INT64_MAX) {
        TRY(const int64_t end_block, first_block_at(database, to_ms));
        before =
            end_block < before.block ? Cursor{.block = end_block, .position = INT64_MAX} : before;
    }
    std::vector<sql::Value> values{from_ms,         to_ms, before.block,
                                   before.position, limit, first_block};
    if (!address.empty()) {
        values.emplace_back(address);
    }
    TRY(const auto rows, database.run(statement, std::move(values)));
    std::vector<Entry> out;
    for (const sql::Row& row : rows) {
        out.push_back(entry_of(row, address));
    }
    return out;
}

}  // namespace

Outcome<std::vector<Entry>> read_history(sql::Database& database, const User& caller,
                                         const HistoryFilter& filter, int64_t limit) {
    static const std::string STATEMENT = fmt::format(
        SELECT_ENTRIES,
        fmt::format(SELECT_PAGE, "sender = $7") + " UNION ALL " +
            fmt::format(SELECT_PAGE, "receiver = $7 AND sender <> $7 AND kind <> 'made'"));
    return select_entries(database, STATEMENT, filter, limit, to_hex0x(caller.address));
}

Outcome<std::vector<Entry>> read_feed(sql::Database& database, const HistoryFilter& filter,
                                      int64_t limit) {
    static const std::string STATEMENT =
        fmt::format(SELECT_ENTRIES, fmt::format(SELECT_PAGE, "kind = 'bonus'"));
    return select_entries(database, STATEMENT, filter, limit, {});
}

}  // namespace otento::payments
