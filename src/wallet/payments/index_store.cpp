#include <wallet/payments/index_store.hpp>

#include <common/base/hex.hpp>
#include <wallet/coin/coin.hpp>
#include <wallet/payments/payment_rows.hpp>

#include <algorithm>

namespace otento::payments {
namespace {

constexpr int64_t ENTRIES_PER_READ = 20'000;

constexpr std::string_view SELECT_POSITION = R"(
    SELECT m.value, (SELECT value FROM marks WHERE name = $2) AS balances,
           (SELECT hash FROM checkpoints WHERE block = CAST(m.value AS BIGINT) - 1) AS last_hash,
           (SELECT max(block) FROM checkpoints) AS newest_block,
           (SELECT hash FROM checkpoints ORDER BY block DESC LIMIT 1) AS newest_hash
    FROM marks m WHERE m.name = $1)";

constexpr std::string_view INSERT_ENTRY = R"(
    INSERT INTO entries(block, position, tx, kind, sender, receiver, amount, category, at_ms)
    VALUES ($1, $2, $3, $4, $5, $6, $7, $8, $9)
    ON CONFLICT DO NOTHING)";

constexpr std::string_view INSERT_CHECKPOINT =
    "INSERT INTO checkpoints(block, hash) VALUES ($1, $2) ON CONFLICT DO NOTHING";

constexpr std::string_view CONFIRM_PAYMENT = R"(
    UPDATE payments SET state = 'done', failure = '', replay = 0, block = $2, log_index = $3
    WHERE tx = $1 AND state <> 'done')";

/// An account of the issuer 'recovered' only holds coins until they reach their user.
constexpr std::string_view UPSERT_BALANCE = R"(
    INSERT INTO balances(address, amount, ownerless)
    VALUES ($1, $2, CASE WHEN $3 = 0 OR EXISTS (
        SELECT 1 FROM people WHERE address = $1 AND issuer <> 'recovered') THEN 0 ELSE 1 END)
    ON CONFLICT (address) DO UPDATE SET amount = excluded.amount, ownerless = excluded.ownerless)";

constexpr std::string_view SELECT_MOVEMENTS = R"(
    SELECT block, position, sender, receiver, amount FROM entries
    WHERE (block, position) > ($1, $2) AND block < $3 AND kind <> 'bonus'
    ORDER BY block, position LIMIT $4)";

/// Changes of balances by address, modulo 2^256.
using BalanceChanges = std::map<std::string, uint256>;

void add_movement(BalanceChanges& changes, const std::string& from, const std::string& to,
                  const uint256& amount) {
    changes[from] = changes[from] - amount;
    changes[to] = changes[to] + amount;
}

uint64_t block_number_in(const std::string& text) {
    return uint256::parse(text).value_or(uint256{}).limbs[0];
}

/// Locks the index until the current transaction ends, and returns the first block that it lacks.
Outcome<uint64_t> lock_index(sql::Database& database) {
    TRY(const auto rows, database.run(database.locking("SELECT value FROM marks WHERE name = $1"),
                                      {std::string(store::NEXT_EVENT_BLOCK_KEY)}));
    return rows.empty() ? 0 : block_number_in(rows[0].text());
}

/// Lets the statements of the current transaction take as long as a large table requires.
Outcome<void> allow_long_statements(sql::Database& database) {
    if (database.dialect() == sql::Dialect::postgres) {
        TRY_VOID(database.run("SET LOCAL statement_timeout = 0"));
    }
    return {};
}

Outcome<void> apply_changes(sql::Database& database, const BalanceChanges& changes) {
    static const std::string ZERO_ADDRESS = to_hex0x(Address{});
    sql::Executions rows;
    for (const auto& [address, change] : changes) {
        rows.push_back({address});
    }
    TRY(const auto stored,
        database.run_each("SELECT amount FROM balances WHERE address = $1", rows));
    size_t i = 0;
    for (const auto& [address, change] : changes) {
        const uint256 amount = change + (stored[i].empty() ? uint256{} : stored[i][0].amount());
        const bool holds_coins = !amount.is_zero() && address != ZERO_ADDRESS;
        rows[i].emplace_back(amount.to_decimal());
        rows[i++].emplace_back(int64_t{holds_coins ? 1 : 0});
    }
    TRY_VOID(database.write_distinct(UPSERT_BALANCE, std::move(rows)));
    return {};
}

/// The rows that a list of logs adds or changes.
struct EventRows {
    sql::Executions entries{};
    sql::Executions confirmations{};
    BalanceChanges balances{};
};

EventRows rows_for(const EventRange& range, uint64_t first) {
    constexpr size_t KIND_COLUMN = 3;
    EventRows out;
    const Hash* previous = nullptr;
    for (const coin::Log& log : range.logs) {
        if (log.block < first) {
            continue;
        }
        const auto block = static_cast<int64_t>(log.block);
        const auto position = static_cast<int64_t>(log.position);
        const bool same_transaction = previous != nullptr && *previous == log.transaction;
        previous = &log.transaction;
        if (!same_transaction) {
            out.confirmations.push_back({to_hex0x(log.transaction), block, position});
        }
        const auto event = coin::read_event(log.topics, log.data);
        // A transfer of nothing to oneself only uses up a nonce.
        if (!event || (event->value.is_zero() && event->from == event->to)) {
            continue;
        }
        const bool bonus = event->kind == coin::Event::Kind::bonus;
        const std::string from = to_hex0x(event->from);
        const std::string to = to_hex0x(event->to);
        if (!bonus) {
            add_movement(out.balances, from, to, event->value);
        } else if (same_transaction && !out.entries.empty()) {
            // A bonus emits a Transfer for its mint and then a Bonus. The Transfer is marked as
            // 'made' so that the history shows the bonus only once.
            out.entries.back()[KIND_COLUMN] = std::string("made");
        }
        // Anybody with an allowance chooses the category, and PostgreSQL stores only UTF-8.
        std::string category = coin::to_text(event->category);
        out.entries.push_back({block, position, to_hex0x(log.transaction),
                               std::string(bonus ? "bonus" : "transfer"), from, to,
                               event->value.to_decimal(),
                               is_storable_text(category) ? std::move(category) : std::string(),
                               static_cast<int64_t>(range.times_ms.at(log.block))});
    }
    return out;
}

}  // namespace

Outcome<IndexPosition> read_index_position(sql::Database& database, const Coin& coin) {
    TRY(const auto rows, database.run(SELECT_POSITION, {std::string(store::NEXT_EVENT_BLOCK_KEY),
                                                        std::string(store::BALANCES_BLOCK_KEY)}));
    if (rows.empty()) {
        return IndexPosition{.next = coin.first_block};
    }
    const sql::Row& row = rows[0];
    IndexPosition out{.next = block_number_in(row.text("value")),
                      .balances_current = row.text("value") == row.text("balances")};
    if (const auto hash = fixed_from_hex<32>(row.text("last_hash"))) {
        out.checkpoints.push_back({.block = out.next - 1, .hash = *hash});
    }
    const auto latest = row.natural("newest_block");
    if (const auto hash = fixed_from_hex<32>(row.text("newest_hash")); hash && latest >= out.next) {
        out.checkpoints.push_back({.block = latest, .hash = *hash});
    }
    return out;
}

Outcome<std::optional<Checkpoint>> find_checkpoint(sql::Database& database, uint64_t block) {
    TRY(const auto rows,
        database.run(
            "SELECT block, hash FROM checkpoints WHERE block <= $1 ORDER BY block DESC LIMIT 1",
            {static_cast<int64_t>(block)}));
    return rows.empty() ? std::nullopt
                        : std::optional(Checkpoint{.block = rows[0].natural("block"),
                                                   .hash = rows[0].hash("hash")});
}

Outcome<void> store_checkpoint(sql::Database& database, const Checkpoint& checkpoint) {
    TRY_VOID(database.run(INSERT_CHECKPOINT,
                          {static_cast<int64_t>(checkpoint.block), to_hex0x(checkpoint.hash)}));
    return {};
}

Outcome<bool> store_events(sql::Database& database, const EventRange& range) {
    return sql::transact(database, [&]() -> Outcome<bool> {
        TRY(const uint64_t next, lock_index(database));
        if (next < range.first || next > range.last.block) {
            return next >= range.first;
        }
        EventRows rows = rows_for(range, next);
        TRY_VOID(database.write_each(INSERT_ENTRY, std::move(rows.entries)));
        TRY_VOID(apply_changes(database, rows.balances));
        TRY_VOID(database.write_distinct(CONFIRM_PAYMENT, std::move(rows.confirmations)));
        TRY_VOID(store_lost_transactions(database, range.lost));
        TRY_VOID(database.write_each(INSERT_CHECKPOINT, {{static_cast<int64_t>(range.last.block),
                                                          to_hex0x(range.last.hash)}}));
        // Balances that were out of date stay marked as such.
        TRY_VOID(database.write_each(
            "UPDATE marks SET value = $1 WHERE name IN ($2, $3) AND value = $4",
            {{std::to_string(range.last.block + 1), std::string(store::NEXT_EVENT_BLOCK_KEY),
              std::string(store::BALANCES_BLOCK_KEY), std::to_string(next)}}));
        return true;
    });
}

Outcome<void> rebuild_balances(sql::Database& database, const Coin& coin) {
    TRY_VOID(store::init_metadata(database, store::NEXT_EVENT_BLOCK_KEY,
                                  std::to_string(coin.first_block)));
    return sql::transact(database, [&]() -> Outcome<void> {
        TRY_VOID(allow_long_statements(database));
        TRY(const uint64_t next, lock_index(database));
        TRY(const std::string computed_for,
            store::read_metadata(database, store::BALANCES_BLOCK_KEY));
        if (computed_for == std::to_string(next)) {
            return {};
        }
        BalanceChanges balances;
        for (std::pair<int64_t, int64_t> after{-1, 0};;) {
            TRY(const auto rows,
                database.run(SELECT_MOVEMENTS, {after.first, after.second,
                                                static_cast<int64_t>(next), ENTRIES_PER_READ}));
            if (rows.empty()) {
                break;
            }
            for (const sql::Row& row : rows) {
                add_movement(balances, row.text("sender"), row.text("receiver"),
                             row.amount("amount"));
            }
            after = {rows.back().number("block"), rows.back().number("position")};
        }
        TRY_VOID(database.run("DELETE FROM balances"));
        TRY_VOID(apply_changes(database, balances));
        return store::write_metadata(database, store::BALANCES_BLOCK_KEY, std::to_string(next));
    });
}

Outcome<size_t> rewind_index(sql::Database& database, uint64_t first_lost) {
    return sql::transact(database, [&]() -> Outcome<size_t> {
        TRY_VOID(allow_long_statements(database));
        TRY(const uint64_t next, lock_index(database));
        const auto first = static_cast<int64_t>(first_lost);
        for (const std::string_view statement :
             {"DELETE FROM entries WHERE block >= $1", "DELETE FROM checkpoints WHERE block >= $1",
              "DELETE FROM lost_transactions WHERE block >= $1"}) {
            TRY_VOID(database.run(statement, {first}));
        }
        TRY(const auto latest,
            database.run(
                "SELECT max(replay) FROM payments WHERE state = 'sending' AND replay > 0"));
        TRY(const auto reopened, database.run("UPDATE payments SET state = 'sending', replay = $2 "
                                              "WHERE state = 'done' AND block >= $1 RETURNING 1",
                                              {first, latest[0].number() + 1}));
        TRY_VOID(store::write_metadata(database, store::NEXT_EVENT_BLOCK_KEY,
                                       std::to_string(std::min(next, first_lost))));
        TRY_VOID(store::write_metadata(database, store::BALANCES_BLOCK_KEY, ""));
        return reopened.size();
    });
}

Outcome<std::optional<uint256>> read_indexed_balance(sql::Database& database, const Coin& coin,
                                                     const Address& address) {
    TRY(const IndexPosition position, read_index_position(database, coin));
    if (position.next <= coin.first_block || !position.balances_current) {
        return std::optional<uint256>{};
    }
    TRY(const auto rows,
        database.run("SELECT amount FROM balances WHERE address = $1", {to_hex0x(address)}));
    return rows.empty() ? std::optional(uint256{}) : uint256::parse(rows[0].text());
}

}  // namespace otento::payments
