#include <wallet/notify/outbox.hpp>

#include <common/base/hex.hpp>
#include <common/jwt/sign.hpp>
#include <wallet/store/metadata.hpp>

#include <fmt/format.h>

#include <algorithm>

namespace otento::notify {
namespace {

constexpr uint64_t BACKOFF_MAX_MS = 3'600'000;
/// The longest pause of an unavailable destination, unless its server asks for more.
constexpr uint64_t PAUSE_MAX_MS = 60'000;
constexpr int64_t COUNTED_MAX = 100'000;
constexpr size_t DERIVED_ID_DIGITS = 32;

constexpr std::string_view INSERT_DELIVERY = R"(
    INSERT INTO deliveries(id, destination, bulk, notification, subject, payload, state, attempts,
                           error, due_ms, created_ms)
    VALUES ($1, $2, $3, $4, $5, $6, 'pending', 0, '', $7, $7) ON CONFLICT DO NOTHING)";

constexpr std::string_view CLAIM_DELIVERY = R"(
    UPDATE deliveries SET due_ms = $4, attempts = attempts + 1
    WHERE id = (
        SELECT id FROM deliveries
        WHERE destination = $1 AND bulk = $2 AND due_ms <= $3 AND state = 'pending'
          AND (SELECT paused_until_ms FROM destinations WHERE id = $1) <= $3
        ORDER BY due_ms LIMIT 1 {})
    RETURNING id, notification, subject, payload, attempts, created_ms)";

constexpr std::string_view FINISH_DELIVERY = R"(
    UPDATE deliveries SET state = $2, error = $3, payload = '' WHERE id = $1)";
/// Changes nothing if the claim has expired and another instance has taken the message.
constexpr std::string_view POSTPONE_DELIVERY = R"(
    UPDATE deliveries SET due_ms = $3, error = $4 WHERE id = $1 AND attempts = $2)";

constexpr std::string_view RECORD_SUCCESS = R"(
    UPDATE destinations SET failures = 0, error = '' WHERE id = $1 AND failures > 0)";
constexpr std::string_view RECORD_REJECTION = R"(
    UPDATE destinations SET failures = 0, error = $2, error_ms = $3 WHERE id = $1)";
constexpr std::string_view RECORD_OUTAGE = R"(
    UPDATE destinations SET failures = failures + 1, error = $2, error_ms = $3 WHERE id = $1
    RETURNING failures)";
constexpr std::string_view PAUSE_DESTINATION = R"(
    UPDATE destinations SET paused_until_ms = $2 WHERE id = $1 AND paused_until_ms < $2)";

constexpr std::string_view SELECT_OUTBOX_STATUS = R"(
    SELECT (SELECT count(*) FROM (SELECT 1 FROM deliveries
                                  WHERE destination = d.id AND state = 'pending' LIMIT $2) pending) AS pending,
           (SELECT count(*) FROM (SELECT 1 FROM deliveries
                                  WHERE destination = d.id AND state = 'failed' LIMIT $2) failed) AS failed,
           d.error
    FROM destinations d WHERE $1 IN (d.id, '') ORDER BY d.error_ms)";

Outcome<void> update_destination(sql::Database& database, const std::string& id,
                                 const Attempt& attempt) {
    const auto now = static_cast<int64_t>(store::now_ms());
    if (attempt.status == Attempt::Status::sent) {
        TRY_VOID(database.write_each(RECORD_SUCCESS, {{id}}));
    } else if (attempt.status == Attempt::Status::unavailable) {
        TRY(const auto rows, database.run(RECORD_OUTAGE, {id, attempt.error.stored(), now}));
        const uint64_t pause_ms =
            std::max(attempt.retry_after_ms,
                     std::min(PAUSE_MAX_MS, backoff_ms(rows.empty() ? 1 : rows[0].number())));
        TRY_VOID(database.run(PAUSE_DESTINATION, {id, now + static_cast<int64_t>(pause_ms)}));
    } else if (!attempt.error.empty()) {
        TRY_VOID(database.run(RECORD_REJECTION, {id, attempt.error.stored(), now}));
    }
    return {};
}

}  // namespace

std::string derive_id(std::string_view scope, std::string_view name) {
    return to_hex(jwt::hmac_sha256(bytes_of(scope), bytes_of(name))).substr(0, DERIVED_ID_DIGITS);
}

uint64_t backoff_ms(int64_t attempts) noexcept {
    uint64_t out = 1'000;
    for (; attempts > 1 && out < BACKOFF_MAX_MS; --attempts) {
        out *= 3;
    }
    return std::min(out, BACKOFF_MAX_MS);
}

Outcome<void> queue_deliveries(sql::Database& database, std::span<const Delivery> deliveries) {
    const auto now = static_cast<int64_t>(store::now_ms());
    sql::Executions rows;
    for (const Delivery& delivery : deliveries) {
        rows.push_back({delivery.id, delivery.destination, int64_t{delivery.bulk},
                        delivery.notification, delivery.subject, delivery.payload, now});
    }
    TRY_VOID(database.write_each(INSERT_DELIVERY, std::move(rows)));
    return {};
}

Outcome<std::optional<Delivery>> claim_delivery(sql::Database& database,
                                                const std::string& destination) {
    const std::string statement =
        fmt::format(CLAIM_DELIVERY,
                    database.dialect() == sql::Dialect::postgres ? "FOR UPDATE SKIP LOCKED" : "");
    const auto now = static_cast<int64_t>(store::now_ms());
    for (const bool bulk : {false, true}) {
        TRY(const auto rows, database.run(statement, {destination, int64_t{bulk}, now,
                                                      now + static_cast<int64_t>(CLAIM_MS)}));
        if (!rows.empty()) {
            const sql::Row& row = rows[0];
            return std::optional(Delivery{.id = row.text("id"),
                                          .destination = destination,
                                          .bulk = bulk,
                                          .notification = row.number("notification"),
                                          .subject = row.text("subject"),
                                          .payload = row.text("payload"),
                                          .attempts = row.number("attempts"),
                                          .created_ms = row.natural("created_ms")});
        }
    }
    return std::optional<Delivery>{};
}

Outcome<void> record_attempt(sql::Database& database, const Delivery& delivery,
                             const Attempt& attempt) {
    using enum Attempt::Status;
    if (attempt.status == deferred || attempt.status == unavailable) {
        const uint64_t due_ms =
            store::now_ms() + std::max(attempt.retry_after_ms, backoff_ms(delivery.attempts));
        TRY_VOID(database.write_each(POSTPONE_DELIVERY,
                                     {{delivery.id, delivery.attempts, static_cast<int64_t>(due_ms),
                                       attempt.error.stored()}}));
    } else {
        const std::string state = attempt.status == sent      ? "sent"
                                  : attempt.status == skipped ? "skipped"
                                                              : "failed";
        TRY_VOID(
            database.write_each(FINISH_DELIVERY, {{delivery.id, state, attempt.error.stored()}}));
    }
    return update_destination(database, delivery.destination, attempt);
}

Outcome<std::string> queue_test_email(sql::Database& database, const std::string& user_id) {
    return sql::transact(database, [&]() -> Outcome<std::string> {
        const Delivery delivery{
            .id = store::new_id(), .destination = EMAIL_DESTINATION, .subject = user_id};
        TRY_VOID(queue_deliveries(database, {&delivery, 1}));
        TRY_VOID(database.run("UPDATE destinations SET paused_until_ms = 0 WHERE id = $1",
                              {delivery.destination}));
        return delivery.id;
    });
}

Outcome<std::optional<Message>> read_delivery_result(sql::Database& database,
                                                     const std::string& id) {
    TRY(const auto rows,
        database.run("SELECT error FROM deliveries WHERE id = $1 AND state <> 'pending'", {id}));
    return rows.empty() ? std::nullopt : std::optional(rows[0].message());
}

Outcome<OutboxStatus> read_outbox_status(sql::Database& database, const std::string& destination) {
    TRY(const auto rows, database.run(SELECT_OUTBOX_STATUS, {destination, COUNTED_MAX}));
    OutboxStatus out;
    for (const sql::Row& row : rows) {
        out.counts.pending += row.natural("pending");
        out.counts.failed += row.natural("failed");
        if ((row.flag("pending") || row.flag("failed")) && !row.text("error").empty()) {
            out.last_error = row.message("error");
        }
    }
    return out;
}

}  // namespace otento::notify
