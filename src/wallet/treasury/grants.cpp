#include <wallet/treasury/grants.hpp>

#include <common/base/hex.hpp>
#include <common/crypto/keccak.hpp>
#include <wallet/approvals/admin_operations.hpp>
#include <wallet/payments/entries.hpp>
#include <wallet/store/events.hpp>
#include <wallet/treasury/raises.hpp>

#include <fmt/format.h>

#include <algorithm>
#include <map>

namespace otento::treasury {
namespace {

using approvals::stored_amount;

/// The users whom one run handles. On SQLite, other payments wait until the run has ended.
constexpr int64_t QUEUED_USERS_PER_RUN = 1'000;
constexpr int64_t BATCHES_PER_RUN = 10;
/// The most transactions that one run signs, which matters if the treasury key is in a slow device.
constexpr size_t GRANT_PAYMENTS_PER_RUN = 10;

/// The values of the column `waiting` of the queue.
enum class Waiting : int64_t { no, for_payment, for_retry };

constexpr std::string_view UPSERT_GRANT = R"(
    INSERT INTO allowance_grants(address, first_day, amount, revoked, changes, payment)
    VALUES ($1, $2, $3, $4, 1, $5)
    ON CONFLICT (address) DO UPDATE
    SET revoked = excluded.revoked, changes = allowance_grants.changes + 1, payment = excluded.payment,
        first_day = CASE WHEN excluded.revoked = 1 THEN allowance_grants.first_day
                         ELSE excluded.first_day END,
        amount = CASE WHEN excluded.revoked = 1 OR excluded.first_day = allowance_grants.first_day
                      THEN allowance_grants.amount ELSE excluded.amount END)";

constexpr std::string_view SELECT_QUEUED_USER = R"(
    SELECT p.address, p.active, {} AS wanted, g.first_day, g.amount, g.revoked, g.changes,
           (SELECT 1 FROM allowance_batches WHERE payment = g.payment) AS unconfirmed, g.expired_day
    FROM people p LEFT JOIN allowance_grants g ON g.address = p.address WHERE p.id = $1)";

constexpr std::string_view SELECT_GIVEN =
    "SELECT amount FROM entries WHERE sender = $1 AND {} = {} AND (block, position) > ($2, $3)";

constexpr std::string_view SELECT_FINISHED_BATCHES = R"(
    SELECT b.payment, b.people, p.state, p.failure, p.amount, p.category
    FROM allowance_batches b CROSS JOIN payments p
    WHERE p.id = b.payment AND p.state || '' <> 'sending' LIMIT $1)";

/// Marks a grant as not made, so that the next attempt makes it. A stored amount stays in force.
constexpr std::string_view UNDO_GRANT = R"(
    UPDATE allowance_grants SET revoked = 1 WHERE address = (SELECT address FROM people WHERE id = $1))";

/// A change of one user's allowance.
struct Change {
    std::string user_id{};
    Grant grant{};
    int64_t number = 0;  ///< The number of earlier changes of this allowance.
    uint256 value{};  ///< The allowance to set: the granted amount, less what the user has given.
};

Outcome<void> queue_users(sql::Database& database, std::span<const std::string> ids,
                          Waiting waiting) {
    sql::Executions rows;
    for (const std::string& id : ids) {
        rows.push_back({id, static_cast<int64_t>(waiting)});
    }
    TRY_VOID(database.write_each("INSERT INTO allowance_queue(person, waiting) VALUES ($1, $2)",
                                 std::move(rows)));
    return {};
}

/// Removes the next users from the queue. A change to one of them that is committed later adds a
/// new row, so the caller must read the users afterwards.
Outcome<std::vector<std::string>> take_queued_users(sql::Database& database) {
    TRY(const auto rows,
        database.run("SELECT DISTINCT person FROM allowance_queue WHERE waiting = 0 "
                     "ORDER BY person LIMIT $1",
                     {QUEUED_USERS_PER_RUN}));
    std::vector<std::string> out;
    sql::Executions keys;
    for (const sql::Row& row : rows) {
        keys.push_back({row.text()});
        if (row.text() != users::TREASURY_ID) {
            out.push_back(row.text());
        }
    }
    TRY_VOID(database.write_each("DELETE FROM allowance_queue WHERE person = $1", std::move(keys)));
    return out;
}

/// Returns the changes that these users need, except the grants that wait for an approval. Queues
/// again the users who have a pending change.
Outcome<std::vector<Change>> plan_changes(const Services& services, const Schedule& schedule,
                                          const std::vector<std::string>& ids) {
    static const std::string QUERY = fmt::format(SELECT_QUEUED_USER, USER_OVERRIDE);
    sql::Executions keys;
    for (const std::string& id : ids) {
        keys.push_back({id});
    }
    TRY(const auto found, services.database.run_each(QUERY, std::move(keys)));
    const Day day = schedule.period.first_day;
    const bool is_running = schedule.interval != Interval::off && !schedule.is_due(services.now_ms);
    std::vector<Change> out;
    std::vector<std::string> busy;
    std::vector<FirstGrant> first_grants;
    for (size_t i = 0; i < ids.size(); ++i) {
        for (const sql::Row& row : found[i]) {
            Change change{.user_id = ids[i],
                          .grant = {.address = row.text("address")},
                          .number = row.number("changes")};
            const bool was_granted = row.number("first_day") == day;
            const bool was_revoked = row.flag("revoked");
            if (row.flag("unconfirmed")) {
                busy.push_back(ids[i]);
            } else if (row.number("active") == 0) {
                out.push_back(std::move(change));
            } else if (is_running &&
                       (!was_granted || (was_revoked && row.number("expired_day") != day))) {
                const std::string amount = row.text(was_granted ? "amount" : "wanted");
                change.grant.first_day = day;
                change.value = change.grant.amount =
                    amount.empty() ? schedule.amount : stored_amount(amount);
                if (!was_granted) {
                    // A user who returns in a later period counts like one who joins.
                    first_grants.push_back(
                        {ids[i], change.value, was_revoked ? uint256{} : row.amount("amount")});
                }
                out.push_back(std::move(change));
            }
        }
    }
    TRY_VOID(queue_users(services.database, busy, Waiting::for_payment));
    TRY(const auto waiting, count_raises(services, first_grants));
    std::erase_if(out, [&](const Change& change) { return waiting.contains(change.user_id); });
    return out;
}

/// Lowers each grant by the bonuses that its user has given since the period began. This limits a
/// user who is enabled again to what was left.
Outcome<void> subtract_given(sql::Database& database, const Schedule& schedule,
                             std::vector<Change>& changes) {
    TRY(const auto start,
        database.run("SELECT block, log_index FROM payments WHERE id = $1", {schedule.payment}));
    if (start.empty()) {
        return {};
    }
    sql::Executions keys;
    for (const Change& change : changes) {
        keys.push_back(
            {change.grant.address, start[0].number("block"), start[0].number("log_index")});
    }
    static const std::string QUERY = fmt::format(SELECT_GIVEN, payments::ENTRY_TYPE,
                                                 static_cast<int>(payments::EntryType::bonus));
    TRY(const auto given, database.run_each(QUERY, std::move(keys)));
    for (size_t i = 0; i < changes.size(); ++i) {
        uint256& value = changes[i].value;
        for (const sql::Row& row : given[i]) {
            value = value - std::min(value, row.amount());
        }
    }
    return {};
}

/// Returns the request for changes that have the same period and value. Its key depends only on
/// the changes, so a restored database arrives at the same transaction.
payments::PaymentRequest request_for_changes(std::span<const Change> changes) {
    const Day day = changes[0].grant.first_day;
    payments::PaymentRequest out{.kind = payments::Kind::grant,
                                 .amount = changes[0].value,
                                 .category = day == 0 ? std::string(REVOCATION_LABEL)
                                                      : fmt::format("{} {}", GRANT_LABEL, day)};
    std::string identity = out.amount.to_decimal();
    for (const Change& change : changes) {
        out.users.push_back(change.user_id);
        identity += fmt::format("\n{} {}", change.user_id, change.number);
    }
    out.idempotency_key = out.category + " " + to_hex(crypto::keccak256(bytes_of(identity)));
    return out;
}

/// Creates the payment for changes that have the same period and value, and returns its ID. Returns
/// an empty string if they need none or must wait for a retry.
Outcome<std::string> submit_changes(const Services& services, Schedule& schedule,
                                    std::span<const Change> changes) {
    sql::Database& database = services.database;
    const payments::PaymentRequest request = request_for_changes(changes);
    std::string id;
    if (changes[0].grant.first_day == 0 || !request.amount.is_zero()) {
        const auto created = payments::create_treasury_payments(
            database, services.signer, services.coin, services.as_wallet().admin, {&request, 1});
        if (!created && created.error().code == DATABASE_ERROR) {
            return Err(created.error());
        }
        if (!created && created.error().code == USER_NOT_FOUND) {
            // One of the users has been disabled since the changes were planned.
            TRY_VOID(queue_users(database, request.users, Waiting::no));
            return id;
        }
        if (!created) {
            schedule.failure = created.error().text;
            schedule.retry_ms = services.now_ms + ALLOWANCE_RETRY_MS;
            TRY_VOID(queue_users(database, request.users, Waiting::for_retry));
            return id;
        }
        id = created->front().id;
        TRY_VOID(database.run(
            "INSERT INTO allowance_batches(payment, people, size) VALUES ($1, $2, $3)",
            {id, fmt::format("{}", fmt::join(request.users, " ")), std::ssize(request.users)}));
    }
    std::vector<Grant> grants;
    std::ranges::transform(changes, std::back_inserter(grants), &Change::grant);
    TRY_VOID(record_grants(database, grants, id));
    return id;
}

Outcome<void> retry_batch(const Services& services, Schedule& schedule, const sql::Row& batch) {
    const std::vector<std::string> users = split_words(batch.text("people"));
    sql::Executions keys;
    for (const std::string& id : users) {
        keys.push_back({id});
    }
    TRY_VOID(services.database.write_each(UNDO_GRANT, std::move(keys)));
    schedule.failure = batch.message("failure");
    schedule.retry_ms = services.now_ms + ALLOWANCE_RETRY_MS;
    return queue_users(services.database, users, Waiting::for_retry);
}

Outcome<void> announce_batch(sql::Database& database, const Schedule& schedule,
                             const sql::Row& batch) {
    std::vector<store::Event> events;
    const uint256 amount = batch.amount("amount");
    for (const std::string& id : split_words(batch.text("people"))) {
        events.push_back(
            {.id = fmt::format("{} {} {}", store::ALLOWANCE_RENEWED, schedule.period.first_day, id),
             .type = std::string(store::ALLOWANCE_RENEWED),
             .user_id = id,
             .subject = std::to_string(schedule.renews_ms),
             .amount = amount});
    }
    return store::record_events(database, events);
}

}  // namespace

Outcome<void> record_grants(sql::Database& database, std::span<const Grant> grants,
                            const std::string& payment_id) {
    sql::Executions rows;
    for (const Grant& grant : grants) {
        rows.push_back({grant.address, grant.first_day, grant.amount.to_decimal(),
                        int64_t{grant.first_day == 0 ? 1 : 0}, payment_id});
    }
    TRY_VOID(database.write_each(UPSERT_GRANT, std::move(rows)));
    return {};
}

Outcome<Progress> work_off_queue(const Services& services, Schedule& schedule) {
    TRY_VOID(lock_users_for_raises(services.database));
    TRY(const auto ids, take_queued_users(services.database));
    TRY(auto changes, plan_changes(services, schedule, ids));
    TRY_VOID(subtract_given(services.database, schedule, changes));
    std::map<std::pair<Day, uint256>, std::vector<Change>> groups;
    for (Change& change : changes) {
        groups[{change.grant.first_day, change.value}].push_back(std::move(change));
    }
    Progress out{.more = !ids.empty()};
    size_t submitted = 0;
    for (const auto& [key, group] : groups) {
        for (std::span rest(group); !rest.empty();) {
            const auto part = rest.first(std::min<size_t>(rest.size(), payments::RECIPIENTS_MAX));
            rest = rest.subspan(part.size());
            if (++submitted > GRANT_PAYMENTS_PER_RUN) {
                TRY_VOID(
                    queue_users(services.database, request_for_changes(part).users, Waiting::no));
                continue;
            }
            TRY(const std::string id, submit_changes(services, schedule, part));
            out.awaited = id.empty() ? out.awaited : id;
        }
    }
    return out;
}

Outcome<bool> finish_batches(const Services& services, Schedule& schedule) {
    sql::Database& database = services.database;
    TRY(const auto batches, database.run(SELECT_FINISHED_BATCHES, {BATCHES_PER_RUN}));
    for (const sql::Row& batch : batches) {
        if (batch.text("state") == to_string(payments::Payment::State::failed)) {
            TRY_VOID(retry_batch(services, schedule, batch));
        } else if (batch.text("category") != REVOCATION_LABEL) {
            TRY_VOID(announce_batch(database, schedule, batch));
        }
        TRY_VOID(database.run("DELETE FROM allowance_batches WHERE payment = $1",
                              {batch.text("payment")}));
    }
    if (!batches.empty()) {
        TRY_VOID(database.run("UPDATE allowance_queue SET waiting = 0 WHERE waiting = 1"));
    }
    return !batches.empty();
}

Outcome<void> cancel_queued_grants(sql::Database& database,
                                   const payments::PaymentRequest& request) {
    if (request.kind == payments::Kind::period) {
        TRY_VOID(database.run("DELETE FROM allowance_queue"));
    } else if (request.kind == payments::Kind::grant) {
        sql::Executions ids;
        for (const std::string& id : request.users) {
            ids.push_back({id});
        }
        TRY_VOID(
            database.write_each("DELETE FROM allowance_queue WHERE person = $1", std::move(ids)));
    }
    return {};
}

Outcome<uint64_t> count_pending_grants(sql::Database& database) {
    TRY(const auto rows, database.run(R"(
        SELECT (SELECT count(DISTINCT person) FROM allowance_queue) AS queued,
               (SELECT CAST(sum(size) AS BIGINT) FROM allowance_batches) AS sent)"));
    return static_cast<uint64_t>(rows[0].number("queued") + rows[0].number("sent"));
}

}  // namespace otento::treasury
