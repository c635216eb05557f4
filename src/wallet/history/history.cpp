#include <wallet/history/history.hpp>

#include <common/base/hex.hpp>
#include <wallet/store/events.hpp>

#include <fmt/format.h>

#include <algorithm>
#include <charconv>

namespace otento::history {
namespace {

/// Selects a page of entries by one index. The caller supplies the condition for that index.
/// Adding 0 keeps the database from choosing the index on `at_ms` instead.
constexpr std::string_view SELECT_PAGE = R"(
    SELECT * FROM (
        SELECT * FROM entries
        WHERE {} AND at_ms + 0 >= $1 AND at_ms + 0 < $2
          AND block >= $6 AND block <= $3 AND (block < $3 OR position < $4)
        ORDER BY block DESC, position DESC LIMIT $5) page)";

/// Adds names, messages and posts to the entries of one or more pages.
constexpr std::string_view SELECT_ENTRIES = R"(
    SELECT e.block, e.position, e.kind, s.name AS from_name, r.name AS to_name, e.sender, e.amount,
           CASE WHEN p.category IN ('reward', 'reversal') THEN p.category ELSE e.category END AS category,
           p.note, e.at_ms, e.receiver, s.id AS from_id, r.id AS to_id, p.id AS payment, e.tx,
           s.picture AS from_picture, r.picture AS to_picture,
           s.email AS from_email, s.email_trusted AS from_trusted, r.email AS to_email,
           r.email_trusted AS to_trusted, l.post, m.outcome, v.state
    FROM (SELECT * FROM ({}) pages ORDER BY block DESC, position DESC LIMIT $5) e
    LEFT JOIN people s ON s.address = e.sender
    LEFT JOIN people r ON r.address = e.receiver
    LEFT JOIN payments p ON p.tx = e.tx
    LEFT JOIN post_payments l ON l.payment = p.id
    LEFT JOIN post_moderation m ON m.post = coalesce(l.post, substr(e.tx, 3, 32))
    LEFT JOIN reversals v ON v.tx = e.tx
    ORDER BY e.block DESC, e.position DESC)";

/// Selects the block of an address's 1,000th entry of a type, counted backward from a block.
constexpr std::string_view SELECT_THOUSANDTH = R"(
    SELECT block FROM entries WHERE {} = $1 AND {} = $2 AND block <= $3
    ORDER BY block DESC LIMIT 1 OFFSET 1000)";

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
    return read ? Outcome<Cursor>(out) : fail(INVALID_REQUEST, msg::history_cursor_invalid());
}

/// Returns the first block with an entry at or after this time, or INT64_MAX if there is none.
Outcome<int64_t> first_block_at(sql::Database& database, int64_t time_ms) {
    TRY(const auto rows,
        database.run("SELECT block FROM entries WHERE at_ms >= $1 ORDER BY at_ms, block LIMIT 1",
                     {time_ms}));
    return rows.empty() ? INT64_MAX : rows[0].number();
}

Entry entry_of(const sql::Row& row, const std::string& own_address) {
    static const std::string NOBODY = to_hex0x(Address{});
    const auto name_of = [&](const std::string& side) {
        return users::colleague_name({.name = row.text(side + "_name"),
                                      .email = row.text(side + "_email"),
                                      .email_trusted = row.flag(side + "_trusted")});
    };
    const bool burn = row.text("receiver") == NOBODY;
    const bool is_post =
        row.text("kind") == "bonus" && row.text("category") != store::REACTION_CATEGORY;
    return {.cursor = fmt::format("{}.{}", row.number("block"), row.number("position")),
            .kind = row.text("kind"),
            .type = burn                           ? "burn"
                    : row.text("sender") == NOBODY ? "mint"
                                                   : row.text("kind"),
            .payment_id = row.text("payment"),
            .transaction = row.text("tx"),
            .from = {.id = row.text("from_id"),
                     .address = row.text("sender"),
                     .picture = row.text("from_picture")},
            .to = {.id = row.text("to_id"),
                   .address = row.text("receiver"),
                   .picture = row.text("to_picture")},
            .sender = name_of("from"),
            .receiver = burn ? "Treasury" : name_of("to"),
            .outgoing = row.text("sender") == own_address,
            .amount = row.amount("amount"),
            .category = row.text("category"),
            .note = row.text("note"),
            .at_ms = row.natural("at_ms"),
            .post = is_post && row.text("post").empty() ? payments::post_id_of(row.text("tx"))
                                                        : row.text("post"),
            .hidden = is_post && row.text("outcome") == "hidden",
            .reversed = row.text("state") == "done"};
}

/// Returns the values $1 to $6 of SELECT_PAGE.
Outcome<std::vector<sql::Value>> page_values(sql::Database& database, const HistoryFilter& filter,
                                             int64_t limit) {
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
    return std::vector<sql::Value>{from_ms,         to_ms, before.block,
                                   before.position, limit, first_block};
}

/// The entries of one type that a user sent, or those that the user received.
struct HistoryPart {
    payments::EntryType type;
    std::string_view own_column;
    std::string_view other_column;
};
constexpr HistoryPart HISTORY_PARTS[] = {{payments::EntryType::transfer, "sender", "receiver"},
                                         {payments::EntryType::transfer, "receiver", "sender"},
                                         {payments::EntryType::bonus, "sender", "receiver"},
                                         {payments::EntryType::bonus, "receiver", "sender"},
                                         {payments::EntryType::mint, "receiver", "sender"},
                                         {payments::EntryType::burn, "sender", "receiver"}};

/// Returns the condition for a part's entries between the user, who is $7 in `values`, and the
/// counterpart, who is $8. It uses the index of the party who has fewer recent entries.
Outcome<std::string> counterpart_condition(sql::Database& database, const HistoryPart& part,
                                           const std::vector<sql::Value>& values) {
    const auto thousandth = [&](std::string_view column,
                                const sql::Value& address) -> Outcome<int64_t> {
        TRY(const auto rows,
            database.run(fmt::format(SELECT_THOUSANDTH, column, payments::ENTRY_TYPE),
                         {address, static_cast<int64_t>(part.type), values[2]}));
        return rows.empty() ? -1 : rows[0].number();
    };
    TRY(const int64_t own, thousandth(part.own_column, values[6]));
    TRY(const int64_t other, thousandth(part.other_column, values[7]));
    // Appending an empty string keeps the database from using the index on that column.
    return own <= other
               ? fmt::format("{} = $7 AND {} || '' = $8", part.own_column, part.other_column)
               : fmt::format("{} || '' = $7 AND {} = $8", part.own_column, part.other_column);
}

/// Selects a page of a user's entries. `values` has the values of SELECT_PAGE, the user's address
/// and, optionally, the address of a counterpart.
Outcome<std::vector<sql::Row>> select_history(sql::Database& database,
                                              std::optional<payments::EntryType> type,
                                              std::vector<sql::Value> values) {
    const bool has_counterpart = values.size() == 8;
    std::vector<std::string> pages;
    for (const HistoryPart& part : HISTORY_PARTS) {
        const bool has_two_parties =
            part.type == payments::EntryType::transfer || part.type == payments::EntryType::bonus;
        if (type.value_or(part.type) != part.type || (has_counterpart && !has_two_parties)) {
            continue;
        }
        std::string condition = fmt::format("{} = $7", part.own_column);
        if (has_counterpart) {
            TRY(condition, counterpart_condition(database, part, values));
        }
        condition += fmt::format(" AND {} = {}", payments::ENTRY_TYPE, static_cast<int>(part.type));
        // A transfer to oneself is listed once, as sent.
        condition += part.own_column == "receiver" ? " AND sender <> $7" : "";
        pages.push_back(fmt::format(SELECT_PAGE, condition));
    }
    if (pages.empty()) {
        return std::vector<sql::Row>{};
    }
    TRY(auto rows, database.run(fmt::format(SELECT_ENTRIES, fmt::join(pages, " UNION ALL ")),
                                std::move(values)));
    return rows;
}

std::vector<Entry> entries_of(const std::vector<sql::Row>& rows, const std::string& own_address) {
    std::vector<Entry> out;
    out.reserve(rows.size());
    for (const sql::Row& row : rows) {
        out.push_back(entry_of(row, own_address));
    }
    return out;
}

}  // namespace

Outcome<std::vector<Entry>> read_history(sql::Database& database, const User& caller,
                                         const HistoryFilter& filter, int64_t limit) {
    const std::string address = to_hex0x(caller.address);
    TRY(auto values, page_values(database, filter, limit));
    values.emplace_back(address);
    if (filter.counterparts.empty()) {
        TRY(const auto rows, select_history(database, filter.type, std::move(values)));
        return entries_of(rows, address);
    }
    std::vector<sql::Row> all;
    values.emplace_back();
    for (const Address& counterpart : filter.counterparts) {
        values.back() = to_hex0x(counterpart);
        TRY(auto rows, select_history(database, filter.type, values));
        std::ranges::move(rows, std::back_inserter(all));
    }
    std::ranges::sort(all, std::greater{}, [](const sql::Row& row) {
        return std::pair(row.number("block"), row.number("position"));
    });
    all.erase(all.begin() + std::min(std::ssize(all), limit), all.end());
    return entries_of(all, address);
}

Outcome<std::vector<Entry>> read_feed(sql::Database& database, const HistoryFilter& filter,
                                      int64_t limit) {
    static const std::string CONDITION =
        fmt::format("kind = 'bonus' AND category <> '{}' AND NOT EXISTS ({})",
                    store::REACTION_CATEGORY, fmt::format(social::SELECT_HIDDEN, "entries.tx"));
    static const std::string STATEMENT =
        fmt::format(SELECT_ENTRIES, fmt::format(SELECT_PAGE, CONDITION));
    TRY(auto values, page_values(database, filter, limit));
    TRY(const auto rows, database.run(STATEMENT, std::move(values)));
    return entries_of(rows, {});
}

}  // namespace otento::history
