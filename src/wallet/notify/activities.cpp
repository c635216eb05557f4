#include <wallet/notify/activities.hpp>

#include <common/base/hex.hpp>
#include <wallet/payments/entries.hpp>
#include <wallet/store/events.hpp>
#include <wallet/store/metadata.hpp>

#include <fmt/format.h>

#include <map>

namespace otento::notify {
namespace {

using users::User;

constexpr std::string_view SELECT_CURSOR = R"(
    SELECT block, position, at_ms, (SELECT since_ms FROM notification_state) AS since_ms
    FROM notification_cursors WHERE name = $1)";

/// Starts with the cursor's own entry, which shows whether the index still has it. The last column
/// tells apart the entries of one transaction, which only other programs can cause.
constexpr std::string_view SELECT_NEW_ENTRIES = R"(
    SELECT e.block, e.position, e.at_ms, e.tx, e.kind, e.sender, e.receiver, e.amount, e.category,
           p.created_ms, p.note, p.category AS payment_category, (SELECT post
           FROM post_payments WHERE payment = p.id) AS post,
           CASE WHEN p.id IS NULL THEN (
               SELECT count(*) FROM entries x
               WHERE x.block = e.block AND x.position < e.position AND x.tx = e.tx AND x.kind = e.kind)
           ELSE 0 END AS ordinal
    FROM (SELECT * FROM entries WHERE {} (block, position) >= ($1, $2)
          ORDER BY block, position LIMIT $3) e
    LEFT JOIN payments p ON p.tx = e.tx
    ORDER BY e.block, e.position)";
/// Finds the last entry that is older than a time. The blocks that follow a ledger restore are
/// newer than all that it lost.
constexpr std::string_view SELECT_ENTRY_BEFORE = R"(
    SELECT block, position, at_ms FROM entries
    WHERE {} block <= (
        SELECT block FROM entries WHERE at_ms < $1 ORDER BY at_ms DESC, block DESC LIMIT 1)
    ORDER BY block DESC, position DESC LIMIT 1)";

/// Changes nothing if another instance has moved the cursor meanwhile.
constexpr std::string_view MOVE_CURSOR = R"(
    UPDATE notification_cursors SET block = $2, position = $3, at_ms = $4
    WHERE name = $1 AND block = $5 AND position = $6 AND at_ms = $7)";

constexpr std::string_view SELECT_NEW_EVENTS = R"(
    SELECT id, type, person, actor, subject, amount, text, at_ms FROM events
    WHERE handled = 0 AND substr(type, 1, 10) {} 'allowance.' ORDER BY at_ms, id LIMIT $1)";

/// The categories of the payments that reversals and rewards make. Events announce those.
constexpr std::string_view EVENT_CATEGORIES[] = {"reversal", "reward"};

struct EntryCursor {
    int64_t block = -1;
    int64_t position = 0;
    int64_t at_ms = 0;

    bool operator==(const EntryCursor&) const = default;
};

EntryCursor cursor_from(const sql::Row& row) {
    return {.block = row.number("block"),
            .position = row.number("position"),
            .at_ms = row.number("at_ms")};
}

/// Users by address or by ID.
using UserMap = std::map<std::string, std::optional<User>>;

/// Fills in the users whose `column` has the map's keys.
Outcome<void> load_users(sql::Database& database, std::string_view column, UserMap& users) {
    sql::Executions keys;
    for (const auto& [key, user] : users) {
        keys.push_back({key});
    }
    TRY(const auto results,
        database.run_each(users::select_users(fmt::format("FROM people p WHERE p.{} = $1", column)),
                          std::move(keys)));
    auto rows = results.begin();
    for (auto& [key, user] : users) {
        if (!rows->empty() && rows->front().text("id") != users::TREASURY_ID) {
            user = users::user_from_row(rows->front());
        }
        if (user && !user->merged_into.empty()) {
            TRY(user, users::find_user(database, std::string(user->merged_into)));
        }
        ++rows;
    }
    return {};
}

Activity entry_activity(const sql::Row& row) {
    static const std::string ZERO_ADDRESS = to_hex0x(Address{});
    const bool is_bonus = row.text("kind") == "bonus";
    const bool is_reaction = row.text("category") == store::REACTION_CATEGORY;
    const std::string_view type = is_bonus ? (is_reaction ? REACTION_RECEIVED : BONUS_RECEIVED)
                                  : row.text("sender") == ZERO_ADDRESS   ? MINT_RECEIVED
                                  : row.text("receiver") == ZERO_ADDRESS ? COINS_BURNED
                                                                         : TRANSFER_RECEIVED;
    // A user chooses the category of a bonus, so only other payments are recognized by theirs.
    const bool has_event =
        !is_bonus && std::ranges::count(EVENT_CATEGORIES, row.text("payment_category")) != 0;
    const int64_t created_ms = row.number("created_ms");
    const std::string post = is_bonus && row.text("post").empty()
                                 ? payments::post_id_of(row.text("tx"))
                                 : row.text("post");
    return {.id = fmt::format("{} {} {}", row.text("tx"), row.text("kind"), row.number("ordinal")),
            .facts = {.type = std::string(type),
                      .subject = type == REACTION_RECEIVED ? post : row.text("tx"),
                      .amount = row.amount("amount"),
                      .category = row.text("category"),
                      .text = row.text("note"),
                      .at_ms = row.natural("at_ms")},
            .silent = has_event || type == COINS_BURNED,
            .bulk = type == MINT_RECEIVED,
            .post = post,
            .transaction = row.text("tx"),
            .from_address = row.text("sender"),
            .to_address = row.text("receiver"),
            .created_ms = created_ms == 0 ? store::now_ms() : static_cast<uint64_t>(created_ms)};
}

Outcome<void> add_parties(sql::Database& database, std::vector<Activity>& activities) {
    UserMap users;
    for (const Activity& activity : activities) {
        users.try_emplace(activity.from_address);
        users.try_emplace(activity.to_address);
    }
    TRY_VOID(load_users(database, "address", users));
    for (Activity& activity : activities) {
        activity.facts.actor = users[activity.from_address];
        activity.user = users[activity.to_address];
    }
    return {};
}

Outcome<Batch> read_entries(sql::Database& database, bool bonuses, uint64_t recovered_block) {
    const std::string name = bonuses ? "bonuses" : "transfers";
    const std::string_view condition = bonuses ? "kind = 'bonus' AND" : "";
    TRY(const auto stored, database.run(SELECT_CURSOR, {name}));
    const EntryCursor cursor = cursor_from(stored[0]);
    const int64_t since_ms = std::max(stored[0].number("since_ms"),
                                      static_cast<int64_t>(store::now_ms()) - ANNOUNCED_AGE_MAX_MS);
    TRY(const auto rows, database.run(fmt::format(SELECT_NEW_ENTRIES, condition),
                                      {cursor.block, cursor.position, BATCH_SIZE}));
    Batch out{.has_more = std::ssize(rows) == BATCH_SIZE, .completion = MOVE_CURSOR};
    EntryCursor next = cursor;
    if (cursor.block >= 0 && (rows.empty() || cursor_from(rows[0]) != cursor)) {
        TRY(const auto before,
            database.run(fmt::format(SELECT_ENTRY_BEFORE, condition), {cursor.at_ms}));
        next = before.empty() ? EntryCursor{} : cursor_from(before[0]);
        out.has_more = true;
        out.rewound = true;
    }
    for (size_t i = cursor.block >= 0 ? 1 : 0; i < rows.size() && !out.rewound; ++i) {
        const sql::Row& row = rows[i];
        next = cursor_from(row);
        const int64_t created_ms = row.number("created_ms");
        const bool is_new = created_ms == 0 ? static_cast<uint64_t>(next.block) > recovered_block
                                            : created_ms > since_ms;
        if (is_new && row.text("kind") == (bonuses ? "bonus" : "transfer") &&
            row.text("amount") != "0") {
            out.activities.push_back(entry_activity(row));
        }
    }
    if (next != cursor) {
        out.completion_values.push_back({name, next.block, next.position, next.at_ms, cursor.block,
                                         cursor.position, cursor.at_ms});
    }
    TRY_VOID(add_parties(database, out.activities));
    return out;
}

Outcome<Batch> read_events(sql::Database& database, bool bulk) {
    TRY(const auto rows,
        database.run(fmt::format(SELECT_NEW_EVENTS, bulk ? "=" : "<>"), {BATCH_SIZE}));
    UserMap users;
    for (const sql::Row& row : rows) {
        users.try_emplace(row.text("person"));
        users.try_emplace(row.text("actor"));
    }
    TRY_VOID(load_users(database, "id", users));
    Batch out{.has_more = std::ssize(rows) == BATCH_SIZE,
              .completion = "UPDATE events SET handled = 1 WHERE id = $1"};
    for (const sql::Row& row : rows) {
        const auto at_ms = row.natural("at_ms");
        out.completion_values.push_back({row.text("id")});
        out.activities.push_back({.id = "event " + row.text("id"),
                                  .facts = {.type = row.text("type"),
                                            .actor = users[row.text("actor")],
                                            .subject = row.text("subject"),
                                            .amount = row.amount("amount"),
                                            .text = row.text("text"),
                                            .at_ms = at_ms},
                                  .user = users[row.text("person")],
                                  .for_admins = row.text("person").empty(),
                                  .bulk = bulk,
                                  .created_ms = at_ms});
    }
    return out;
}

}  // namespace

Outcome<Batch> read_batch(sql::Database& database, Queue queue, uint64_t recovered_block) {
    return queue == Queue::bonuses || queue == Queue::transfers
               ? read_entries(database, queue == Queue::bonuses, recovered_block)
               : read_events(database, queue == Queue::bulk_events);
}

}  // namespace otento::notify
