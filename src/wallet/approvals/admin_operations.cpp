#include <wallet/approvals/admin_operations.hpp>

#include <fmt/format.h>

#include <algorithm>

namespace otento::approvals {
namespace {

/// The numbers of rows in one INSERT statement. SQLite keeps each distinct statement prepared.
constexpr size_t INSERT_SIZES[] = {250, 20, 1};
/// How much earlier than its audit event a payment may seem, because instances' clocks differ.
constexpr uint64_t EVENT_CLOCK_SKEW_MS = 3'600'000;

constexpr std::string_view INSERT_OPERATIONS = R"(
    INSERT INTO admin_operations(event, position, person, amount, attempt, state, payment, failure)
    VALUES {} ON CONFLICT (event, position) DO UPDATE
    SET state = excluded.state, payment = excluded.payment, failure = excluded.failure)";

// CROSS JOIN makes SQLite start with the few payments that are not done.
constexpr std::string_view SELECT_UNCONFIRMED = R"(
    SELECT o.event, p.state, o.amount, count(*) AS operations, max(p.failure) AS failure
    FROM payments p CROSS JOIN admin_operations o
    WHERE p.state = 'sending' AND p.signer IN ('office', 'payroll') AND o.payment = p.id
    GROUP BY o.event, p.state, o.amount
    UNION ALL
    SELECT o.event, p.state, o.amount, count(*), max(p.failure)
    FROM payments p CROSS JOIN admin_operations o
    WHERE p.state = 'failed' AND p.created_ms >= $1 AND o.payment = p.id
    GROUP BY o.event, p.state, o.amount
    UNION ALL
    SELECT o.event, p.state, o.amount, count(*), max(p.failure)
    FROM payments p CROSS JOIN admin_operations o
    WHERE p.category = 'reversal' AND p.kind <> 'bonus' AND p.state <> 'done'
      AND p.state || '' = 'sending' AND p.signer <> 'office' AND o.payment = p.id
    GROUP BY o.event, p.state, o.amount
    UNION ALL
    SELECT event, state, amount, count(*), max(failure)
    FROM admin_operations WHERE state <> 'created' AND state IN ('queued', 'failed')
    GROUP BY state, event, amount)";

std::string insert_statement(std::string_view insert, size_t columns, size_t rows) {
    std::string out;
    for (size_t i = 0; i < rows * columns; ++i) {
        out += fmt::format("{}${}", i == 0 ? "(" : i % columns == 0 ? "),(" : ",", i + 1);
    }
    return fmt::format(fmt::runtime(insert), out + ")");
}

}  // namespace

uint256 stored_amount(const std::string& text) {
    return uint256::parse(text).value_or(uint256{});
}

Outcome<void> insert_many(sql::Database& database, std::string_view insert, size_t columns,
                          std::vector<sql::Value> values) {
    ASSERT(values.size() % columns == 0);
    auto next = std::make_move_iterator(values.begin());
    const auto end = std::make_move_iterator(values.end());
    for (const size_t rows : INSERT_SIZES) {
        const auto count = static_cast<ptrdiff_t>(rows * columns);
        const std::string statement =
            end - next >= count ? insert_statement(insert, columns, rows) : std::string();
        for (; end - next >= count; next += count) {
            TRY_VOID(database.run(statement, std::vector<sql::Value>(next, next + count)));
        }
    }
    return {};
}

Outcome<void> store_operations(sql::Database& database, const std::string& event_id,
                               std::span<const AdminOperation> operations) {
    std::vector<sql::Value> values;
    for (const AdminOperation& one : operations) {
        const std::string_view state = !one.payment_id.empty() ? "created"
                                       : one.failure.empty()   ? "queued"
                                                               : "failed";
        values.insert(values.end(), {event_id, static_cast<int64_t>(one.position), one.user_id,
                                     one.amount.to_decimal(), static_cast<int64_t>(one.attempt),
                                     std::string(state), one.payment_id, one.failure.stored()});
    }
    return insert_many(database, INSERT_OPERATIONS, 8, std::move(values));
}

Outcome<std::map<std::string, Unconfirmed>> unconfirmed_operations(sql::Database& database,
                                                                   uint64_t since_ms) {
    const uint64_t from_ms = since_ms - std::min(since_ms, EVENT_CLOCK_SKEW_MS);
    TRY(const auto rows, database.run(SELECT_UNCONFIRMED, {static_cast<int64_t>(from_ms)}));
    std::map<std::string, Unconfirmed> out;
    for (const sql::Row& row : rows) {
        Unconfirmed& event = out[row.text("event")];
        const auto count = row.natural("operations");
        if (row.text("state") == "failed") {
            event.failed += count;
            event.failed_amount = event.failed_amount + row.amount("amount") * uint256(count);
            event.failure = row.message("failure");
        } else {
            event.pending += count;
        }
    }
    return out;
}

}  // namespace otento::approvals
