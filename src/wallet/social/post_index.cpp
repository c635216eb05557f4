#include <wallet/social/post_index.hpp>

#include <common/base/hex.hpp>
#include <wallet/payments/entries.hpp>
#include <wallet/social/totals.hpp>
#include <wallet/store/events.hpp>
#include <wallet/users/company.hpp>

#include <fmt/format.h>

#include <map>
#include <set>
#include <utility>

namespace otento::social {
namespace {

/// The most bonuses of each kind of work in one database transaction, for which payments wait.
constexpr int64_t INDEX_BATCH = 100;
/// The most new bonuses in one database transaction. A larger batch writes fewer pages per bonus.
constexpr int64_t NEW_BATCH = 500;
/// The most batches of new bonuses for which the indexer waits. They cover all requests in
/// progress.
constexpr int NEW_BATCHES_MAX = 4;
/// The most bonuses that are checked for changes while a request waits. It must exceed the size of
/// a post.
constexpr int64_t REQUEST_REFRESH_BATCH = 50;
/// The column `entry` is the block times this number, plus the position. The SQL below repeats it.
constexpr int64_t POSITIONS_PER_BLOCK = 16'777'216;

/// A block that replaces one that a ledger restore lost has a later time, so `at_ms` tells a
/// replayed entry from the original even if it has the same position.
constexpr std::string_view SELECT_INDEX_STATE = R"(
    SELECT (SELECT tx || ' ' || at_ms || ' ' || (block * 16777216 + position) FROM entries
            WHERE kind = 'bonus' ORDER BY block DESC, position DESC LIMIT 1) AS newest_entry,
           (SELECT tx || ' ' || at_ms || ' ' || entry FROM post_bonuses
            ORDER BY entry DESC LIMIT 1) AS newest_bonus,
           (SELECT block * 16777216 + position FROM entries
            WHERE kind = 'bonus' ORDER BY block, position LIMIT 1) AS oldest_entry,
           (SELECT min(entry) FROM post_bonuses) AS first_entry,
           (SELECT max(entry) FROM post_bonuses) AS last_entry,
           (SELECT min(id) FROM post_refreshes) AS refresh
    FROM marks WHERE name = $1)";
constexpr const char* POST_INDEX_LOCK = "post index lock";

constexpr std::string_view SELECT_NEWER = R"(
    SELECT block, position, tx, at_ms, amount, category, sender, receiver FROM entries
    WHERE kind = 'bonus' AND (block, position) > ($1, $2) ORDER BY block, position LIMIT $3)";
constexpr std::string_view SELECT_OLDER = R"(
    SELECT block, position, tx, at_ms, amount, category, sender, receiver FROM entries
    WHERE kind = 'bonus' AND (block, position) < ($1, $2)
    ORDER BY block DESC, position DESC LIMIT $3)";

constexpr std::string_view BONUS_COLUMNS = R"(
    entry, tx, at_ms, amount, category, post, emoji, post_entry, giver, receiver,
    giver_department, receiver_department, month, reversed)";

/// Selects the newest rows, and whether the ledger still has each.
constexpr std::string_view SELECT_NEWEST = R"(
    SELECT {}, (SELECT count(*) FROM entries e
                WHERE e.block = b.entry / 16777216 AND e.position = b.entry % 16777216
                  AND e.tx = b.tx AND e.at_ms + 0 = b.at_ms) AS valid
    FROM post_bonuses b ORDER BY entry DESC LIMIT $1)";

constexpr std::string_view UPSERT_BONUS = R"(
    INSERT INTO post_bonuses({})
    VALUES ($1, $2, $3, $4, $5, $6, $7, $8, $9, $10, $11, $12, $13, $14)
    ON CONFLICT (entry) DO UPDATE SET post = $6, emoji = $7, post_entry = $8, giver = $9,
        receiver = $10, giver_department = $11, receiver_department = $12, month = $13,
        reversed = $14)";
constexpr std::string_view GROUP_POST = R"(
    UPDATE post_bonuses
    SET post_entry = (SELECT min(entry + 0) FROM post_bonuses WHERE post = $1 AND emoji = '')
    WHERE post = $1 AND emoji = ''
      AND post_entry + 0 <> (SELECT min(entry + 0) FROM post_bonuses WHERE post = $1 AND emoji = ''))";

constexpr std::string_view SELECT_BONUS_LINKS = R"(
    SELECT l.post, l.emoji, (SELECT state FROM reversals WHERE tx = $1) AS reversal
    FROM (SELECT 1) one LEFT JOIN payments p ON p.tx = $1
    LEFT JOIN post_payments l ON l.payment = p.id)";
constexpr std::string_view SELECT_KEPT_ACCOUNT = R"(
    SELECT coalesce(k.address, p.address) AS address, coalesce(k.department, p.department) AS department
    FROM people p LEFT JOIN people k ON k.id = p.merged_into WHERE p.address = $1)";

struct IndexState {
    bool empty = false;
    int64_t first = 0;  ///< The oldest indexed entry.
    int64_t last = 0;   ///< The newest indexed entry.
    bool newest_differs = false;
    bool lacks_older = false;
    bool has_refreshes = false;

    [[nodiscard]] bool current() const { return !newest_differs && !lacks_older && !has_refreshes; }
};

Outcome<IndexState> read_index_state(sql::Database& database) {
    TRY(const auto rows, database.run(SELECT_INDEX_STATE, {std::string(POST_INDEX_LOCK)}));
    if (rows.empty()) {
        return fail(INTERNAL_ERROR, msg::post_lock_missing());
    }
    const sql::Row& row = rows[0];
    return IndexState{.empty = row.text("first_entry").empty(),
                      .first = row.number("first_entry"),
                      .last = row.number("last_entry"),
                      .newest_differs = row.text("newest_entry") != row.text("newest_bonus"),
                      .lacks_older = !row.text("oldest_entry").empty() &&
                                     row.number("oldest_entry") < row.number("first_entry"),
                      .has_refreshes = !row.text("refresh").empty()};
}

IndexedBonus stored_bonus(const sql::Row& row) {
    return {.entry = row.number("entry"),
            .transaction = row.text("tx"),
            .at_ms = row.number("at_ms"),
            .amount = row.amount("amount"),
            .category = row.text("category"),
            .post = row.text("post"),
            .emoji = row.text("emoji"),
            .post_entry = row.number("post_entry"),
            .giver = row.text("giver"),
            .receiver = row.text("receiver"),
            .giver_department = row.text("giver_department"),
            .receiver_department = row.text("receiver_department"),
            .month = row.text("month"),
            .reversed = row.flag("reversed")};
}

/// Reads the batch of bonus entries that SELECT_NEWER or SELECT_OLDER finds next to `entry`.
Outcome<std::vector<IndexedBonus>> read_bonus_entries(sql::Database& database,
                                                      std::string_view statement, int64_t entry,
                                                      int64_t limit) {
    TRY(const auto rows,
        database.run(statement, {entry / POSITIONS_PER_BLOCK, entry % POSITIONS_PER_BLOCK, limit}));
    std::vector<IndexedBonus> out;
    for (const sql::Row& row : rows) {
        out.push_back({.entry = row.number("block") * POSITIONS_PER_BLOCK + row.number("position"),
                       .transaction = row.text("tx"),
                       .at_ms = row.number("at_ms"),
                       .amount = row.amount("amount"),
                       .category = row.text("category"),
                       .post_entry = -1,
                       .giver = row.text("sender"),
                       .receiver = row.text("receiver")});
    }
    return out;
}

/// Writes one batch of changes inside a transaction that holds the lock of the index.
class IndexWriter {
  public:
    explicit IndexWriter(sql::Database& database) : database_(database) {}

    /// Adds the bonuses after the indexed ones, or removes those that a ledger restore has undone.
    Outcome<void> follow(const IndexState& state) {
        if (state.empty) {
            return add_older(INT64_MAX);
        }
        // The check comes after the read, so that it also detects a restore during the read.
        TRY(auto newer, read_bonus_entries(database_, SELECT_NEWER, state.last, NEW_BATCH));
        TRY(const auto newest, read_lost(1));
        if (newest.empty()) {
            return add(std::move(newer));
        }
        TRY(const auto lost, read_lost(INDEX_BATCH));
        sql::Executions entries;
        for (const IndexedBonus& bonus : lost) {
            totals_.remove(bonus);
            entries.push_back({bonus.entry});
        }
        TRY_VOID(
            database_.write_each("DELETE FROM post_bonuses WHERE entry = $1", std::move(entries)));
        return {};
    }

    Outcome<void> add_older(int64_t entry) {
        TRY(auto older, read_bonus_entries(database_, SELECT_OLDER, entry, INDEX_BATCH));
        return add(std::move(older));
    }

    /// Checks about `limit` of the rows that the queue names, and rewrites those that have changed.
    Outcome<void> refresh(int64_t limit) {
        TRY(const auto stored, take_queued(limit));
        std::vector<IndexedBonus> current = stored;
        TRY_VOID(complete(current));
        std::vector<IndexedBonus> changed;
        for (size_t i = 0; i < stored.size(); ++i) {
            if (stored[i] != current[i]) {
                totals_.remove(stored[i]);
                changed.push_back(std::move(current[i]));
            }
        }
        return write(changed);
    }

    Outcome<void> finish() { return totals_.store(database_); }

  private:
    /// Returns those of the newest `limit` rows that the ledger no longer has.
    Outcome<std::vector<IndexedBonus>> read_lost(int64_t limit) {
        TRY(const auto rows, database_.run(fmt::format(SELECT_NEWEST, BONUS_COLUMNS), {limit}));
        std::vector<IndexedBonus> out;
        for (size_t i = 0; i < rows.size() && rows[i].number("valid") == 0; ++i) {
            out.push_back(stored_bonus(rows[i]));
        }
        return out;
    }

    Outcome<std::vector<sql::Row>> select_queued(const sql::Row& item, int64_t limit) {
        const std::string select = fmt::format("SELECT {} FROM post_bonuses WHERE ", BONUS_COLUMNS);
        const std::string page = "post_entry >= $1 ORDER BY post_entry LIMIT $2";
        const std::string kind = item.text("kind");
        TRY(auto rows, kind == "tx" ? database_.run(select + "tx = $1", {item.text("subject")})
                       : kind == "all"
                           ? database_.run(select + page, {item.number("done"), limit})
                           : database_.run(select + (kind == "giver" ? "giver" : "receiver") +
                                               " = $3 AND " + page,
                                           {item.number("done"), limit, item.text("subject")}));
        return rows;
    }

    Outcome<std::vector<IndexedBonus>> take_queued(int64_t limit) {
        TRY(const auto items,
            database_.run("SELECT id, kind, subject, done FROM post_refreshes ORDER BY id LIMIT $1",
                          {limit}));
        std::vector<IndexedBonus> out;
        std::set<int64_t> taken;
        sql::Executions finished;
        for (size_t i = 0; i < items.size() && std::ssize(out) < limit; ++i) {
            TRY(const auto rows, select_queued(items[i], limit));
            for (const sql::Row& row : rows) {
                if (taken.insert(row.number("entry")).second) {
                    out.push_back(stored_bonus(row));
                }
            }
            if (std::ssize(rows) < limit || items[i].text("kind") == "tx") {
                finished.push_back({items[i].number("id")});
            } else {
                // The batch may end inside a post, so the next one starts with that post again.
                TRY_VOID(
                    database_.run("UPDATE post_refreshes SET done = $2 WHERE id = $1",
                                  {items[i].number("id"), stored_bonus(rows.back()).post_entry}));
            }
        }
        TRY_VOID(
            database_.write_each("DELETE FROM post_refreshes WHERE id = $1", std::move(finished)));
        return out;
    }

    /// Sets the fields that depend on payments, reversals, users and the company's time zone.
    Outcome<void> complete(std::vector<IndexedBonus>& bonuses) {
        sql::Executions transactions;
        sql::Executions addresses;
        std::map<std::string, size_t> positions;
        for (const IndexedBonus& bonus : bonuses) {
            transactions.push_back({bonus.transaction});
            for (const std::string& address : {bonus.giver, bonus.receiver}) {
                if (positions.emplace(address, addresses.size()).second) {
                    addresses.push_back({address});
                }
            }
        }
        TRY(const auto links, database_.run_each(SELECT_BONUS_LINKS, std::move(transactions)));
        TRY(const auto accounts, database_.run_each(SELECT_KEPT_ACCOUNT, std::move(addresses)));
        TRY(const users::Company company, users::read_company(database_));
        const cctz::time_zone zone = company.zone();
        for (size_t i = 0; i < bonuses.size(); ++i) {
            IndexedBonus& bonus = bonuses[i];
            const sql::Row& link = links[i].front();
            bonus.reversed = link.text("reversal") == "done";
            if (bonus.category == store::REACTION_CATEGORY) {
                bonus.post = link.text("post");
                bonus.emoji = link.text("emoji");
                bonus.giver = bonus.receiver = "";
                continue;
            }
            const bool linked = !link.text("post").empty();
            std::string post = linked ? link.text("post") : payments::post_id_of(bonus.transaction);
            if (post != bonus.post) {
                bonus.post = std::move(post);
                bonus.post_entry = bonus.entry;
                if (linked) {
                    grouped_.insert(bonus.post);
                }
            }
            for (const sql::Row& account : accounts[positions.at(bonus.giver)]) {
                bonus.giver = account.text("address");
                bonus.giver_department = account.text("department");
            }
            for (const sql::Row& account : accounts[positions.at(bonus.receiver)]) {
                bonus.receiver = account.text("address");
                bonus.receiver_department = account.text("department");
            }
            bonus.month = month_name(month_at(bonus.at_ms, zone));
        }
        return {};
    }

    Outcome<void> add(std::vector<IndexedBonus> bonuses) {
        TRY_VOID(complete(bonuses));
        return write(bonuses);
    }

    Outcome<void> write(const std::vector<IndexedBonus>& bonuses) {
        sql::Executions rows;
        for (const IndexedBonus& one : bonuses) {
            totals_.add(one);
            rows.push_back({one.entry, one.transaction, one.at_ms, one.amount.to_decimal(),
                            one.category, one.post, one.emoji, one.post_entry, one.giver,
                            one.receiver, one.giver_department, one.receiver_department, one.month,
                            int64_t{one.reversed ? 1 : 0}});
        }
        sql::Executions posts;
        for (const std::string& post : std::exchange(grouped_, {})) {
            posts.push_back({post});
        }
        TRY_VOID(database_.write_each(fmt::format(UPSERT_BONUS, BONUS_COLUMNS), std::move(rows)));
        TRY_VOID(database_.write_each(GROUP_POST, std::move(posts)));
        return {};
    }

    sql::Database& database_;
    TotalChanges totals_;
    std::set<std::string> grouped_;  ///< The posts that get a bonus and may have several.
};

/// What one batch does besides following the latest bonuses.
struct IndexWork {
    int64_t refreshes = 0;  ///< The number of queued rows to check.
    bool older = false;     ///< If true, it adds older bonuses when nothing else is left.
};

Outcome<bool> run_index_batch(sql::Database& database, const IndexWork& work) {
    TRY(const IndexState seen, read_index_state(database));
    if (!seen.newest_differs && !(seen.has_refreshes && work.refreshes != 0) &&
        !(seen.lacks_older && work.older)) {
        return false;
    }
    return sql::transact(database, [&]() -> Outcome<bool> {
        TRY_VOID(lock_post_index(database));
        TRY(const IndexState state, read_index_state(database));
        IndexWriter writer(database);
        if (state.newest_differs) {
            TRY_VOID(writer.follow(state));
        }
        if (state.has_refreshes && work.refreshes != 0) {
            TRY_VOID(writer.refresh(work.refreshes));
        } else if (work.older && state.lacks_older && !state.newest_differs) {
            TRY_VOID(writer.add_older(state.first));
        }
        TRY_VOID(writer.finish());
        return true;
    });
}

}  // namespace

Outcome<bool> advance_post_index(sql::Database& database) {
    return run_index_batch(database, {.refreshes = INDEX_BATCH, .older = true});
}

Outcome<void> index_new_bonuses(sql::Database& database) {
    for (int batch = 0; batch < NEW_BATCHES_MAX; ++batch) {
        TRY(const bool worked, run_index_batch(database, {}));
        if (!worked) {
            break;
        }
    }
    return {};
}

Outcome<bool> update_post_index(sql::Database& database) {
    TRY_VOID(run_index_batch(database, {.refreshes = REQUEST_REFRESH_BATCH}));
    TRY(const IndexState state, read_index_state(database));
    return bool{state.newest_differs};
}

Outcome<bool> has_post_refreshes(sql::Database& database) {
    TRY(const auto rows, database.run("SELECT 1 FROM post_refreshes ORDER BY id LIMIT 1"));
    return !rows.empty();
}

Outcome<bool> is_post_index_current(sql::Database& database) {
    TRY(const IndexState state, read_index_state(database));
    return state.current();
}

Outcome<void> refresh_bonus(sql::Database& database, const Hash& transaction) {
    TRY_VOID(database.run("INSERT INTO post_refreshes(kind, subject) VALUES ('tx', $1)",
                          {to_hex0x(transaction)}));
    return {};
}

Outcome<void> lock_post_index(sql::Database& database) {
    TRY_VOID(database.run(database.locking("SELECT 1 FROM marks WHERE name = $1"),
                          {std::string(POST_INDEX_LOCK)}));
    return {};
}

cctz::civil_month month_at(int64_t at_ms, const cctz::time_zone& zone) {
    const cctz::time_point<cctz::seconds> time{cctz::seconds(at_ms / 1000)};
    return cctz::civil_month(cctz::convert(time, zone));
}

std::string month_name(const cctz::civil_month& month) {
    return fmt::format("{:04}-{:02}", month.year(), month.month());
}

}  // namespace otento::social
