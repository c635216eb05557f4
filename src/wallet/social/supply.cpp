#include <wallet/social/supply.hpp>

#include <common/base/hex.hpp>
#include <wallet/payments/entries.hpp>
#include <wallet/social/post_index.hpp>

#include <fmt/format.h>

#include <algorithm>

namespace otento::social {
namespace {

using payments::EntryType;

constexpr int64_t SLOT_MS = 15 * 60'000;

/// Selects the newest points, and whether the ledger still has the entry of each.
constexpr std::string_view SELECT_POINTS = R"(
    SELECT slot, block, position, supply,
           (SELECT count(*) FROM entries e WHERE e.block = s.block AND e.position = s.position
                                             AND e.tx = s.tx AND e.at_ms + 0 = s.at_ms) AS valid
    FROM supply_points s ORDER BY slot DESC LIMIT $1)";

constexpr std::string_view UPSERT_POINT = R"(
    INSERT INTO supply_points(slot, block, position, tx, at_ms, supply)
    VALUES ($1, $2, $3, $4, $5, $6) ON CONFLICT (slot)
    DO UPDATE SET block = $2, position = $3, tx = $4, at_ms = $5, supply = $6)";

/// Returns the mints and burns after the last point. Transfers between users are never read.
Outcome<std::vector<sql::Row>> read_supply_changes(sql::Database& database,
                                                   const std::vector<sql::Row>& last) {
    const auto part = [](std::string_view column, EntryType type) {
        return fmt::format(R"(
            SELECT * FROM (
                SELECT block, position, tx, at_ms, amount, {2} AS type FROM entries
                WHERE {0} = $1 AND {1} = {2} AND (block, position) > ($2, $3)
                ORDER BY block, position LIMIT $4) part)",
                           column, payments::ENTRY_TYPE, static_cast<int>(type));
    };
    static const std::string SELECT =
        fmt::format("{} UNION ALL {} UNION ALL {} ORDER BY block, position LIMIT $4",
                    part("sender", EntryType::mint), part("sender", EntryType::bonus_mint),
                    part("receiver", EntryType::burn));
    TRY(auto rows,
        database.run(SELECT, {to_hex0x(Address{}), last.empty() ? -1 : last[0].number("block"),
                              last.empty() ? 0 : last[0].number("position"), SUPPLY_BATCH}));
    return rows;
}

/// Deletes the newest points whose entries the ledger no longer has, and returns true if any.
Outcome<bool> remove_lost_points(sql::Database& database) {
    TRY(const auto newest, database.run(SELECT_POINTS, {int64_t{1}}));
    if (newest.empty() || newest[0].flag("valid")) {
        return false;
    }
    TRY(const auto points, database.run(SELECT_POINTS, {SUPPLY_BATCH}));
    sql::Executions slots;
    for (size_t i = 0; i < points.size() && points[i].number("valid") == 0; ++i) {
        slots.push_back({points[i].number("slot")});
    }
    TRY_VOID(database.write_each("DELETE FROM supply_points WHERE slot = $1", std::move(slots)));
    return true;
}

Outcome<bool> record_supply(sql::Database& database) {
    TRY(const auto last, database.run(SELECT_POINTS, {int64_t{1}}));
    TRY(const auto changes, read_supply_changes(database, last));
    // The check comes after the read, so that it also detects a restore during the read.
    TRY(const bool restored, remove_lost_points(database));
    if (restored) {
        return true;
    }
    uint256 supply = last.empty() ? uint256{} : last[0].amount("supply");
    int64_t slot = last.empty() ? 0 : last[0].number("slot");
    sql::Executions points;
    for (const sql::Row& row : changes) {
        const bool burn = row.number("type") == static_cast<int64_t>(EntryType::burn);
        supply = burn ? supply - row.amount("amount") : supply + row.amount("amount");
        if (row.number("at_ms") / SLOT_MS > slot || points.empty()) {
            points.emplace_back();
        }
        slot = std::max(slot, row.number("at_ms") / SLOT_MS);
        points.back() = {slot,           row.number("block"), row.number("position"),
                         row.text("tx"), row.number("at_ms"), supply.to_decimal()};
    }
    TRY_VOID(database.write_each(UPSERT_POINT, std::move(points)));
    return std::ssize(changes) == SUPPLY_BATCH;
}

}  // namespace

Outcome<uint64_t> count_supply_changes(sql::Database& database) {
    TRY(const auto last, database.run(SELECT_POINTS, {int64_t{1}}));
    if (!last.empty() && !last[0].flag("valid")) {
        return uint64_t{SUPPLY_BATCH};
    }
    TRY(const auto changes, read_supply_changes(database, last));
    return changes.size();
}

Outcome<bool> advance_supply(sql::Database& database) {
    TRY(const uint64_t changes, count_supply_changes(database));
    if (changes == 0) {
        return false;
    }
    return sql::transact(database, [&]() -> Outcome<bool> {
        TRY_VOID(lock_post_index(database));
        return record_supply(database);
    });
}

Outcome<uint256> supply_before(sql::Database& database, int64_t at_ms) {
    TRY(const auto rows,
        database.run("SELECT supply FROM supply_points WHERE slot < $1 ORDER BY slot DESC LIMIT 1",
                     {at_ms / SLOT_MS}));
    return rows.empty() ? uint256{} : rows[0].amount();
}

Outcome<uint256> current_supply(sql::Database& database) {
    // The zero address sends every mint and receives every burn.
    TRY(const auto rows,
        database.run("SELECT amount FROM balances WHERE address = $1", {to_hex0x(Address{})}));
    return rows.empty() ? uint256{} : uint256{} - rows[0].amount();
}

}  // namespace otento::social
