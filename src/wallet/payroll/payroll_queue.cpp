#include <wallet/payroll/payroll_queue.hpp>

#include <wallet/approvals/admin_operations.hpp>
#include <wallet/approvals/approval_limit.hpp>
#include <wallet/payroll/payroll_key.hpp>
#include <wallet/payroll/payroll_recovery.hpp>

#include <algorithm>

namespace otento::payroll {
namespace {

using payments::Payment;
using store::now_ms;
using users::Role;
using users::User;

// Other administrators wait until a transaction ends, and on SQLite all payments do. A transaction
// therefore takes no further lines after a time limit, which matters for a key in a slow device.
constexpr int64_t LINES_PER_TRANSACTION = 500;
/// The lines in the first call to the signer. Its duration decides the size of the next call.
constexpr size_t FIRST_SIGNER_CALL_LINES = 10;
constexpr uint64_t SQLITE_TIME_LIMIT_MS = 100;
constexpr uint64_t POSTGRES_TIME_LIMIT_MS = 500;
/// The number of pending payments above which the queue waits for the ledger.
constexpr uint64_t PAYROLL_BACKLOG_MAX = 2'000;

// The condition "state <> 'created'" selects the partial index.
constexpr std::string_view SELECT_NEXT_RUN = R"(
    SELECT r.event, r.batch, r.message, r.person FROM payroll_runs r
    WHERE r.event = (SELECT event FROM admin_operations
                     WHERE state <> 'created' AND state = 'queued' LIMIT 1))";

constexpr std::string_view SELECT_QUEUED_LINES = R"(
    SELECT o.position, o.person, o.amount, o.attempt, p.merged_into
    FROM admin_operations o LEFT JOIN people p ON p.id = o.person
    WHERE o.state <> 'created' AND o.state = 'queued' AND o.event = $1
    ORDER BY o.position LIMIT $2)";

// Appending '' keeps the database from reading all lines of the run through their primary key.
// With EXISTS instead of LIMIT, PostgreSQL would first read all queued lines into a hash table.
constexpr std::string_view SELECT_PENDING_LINE = R"(
    SELECT 1 FROM payroll_runs r
    WHERE r.batch = $1 AND CASE
        WHEN (SELECT 1 FROM admin_operations
              WHERE state <> 'created' AND state = 'queued' AND event = r.event LIMIT 1) = 1 THEN TRUE
        ELSE EXISTS (SELECT 1 FROM payments p CROSS JOIN admin_operations o
                     WHERE p.state = 'sending' AND p.signer IN ('office', 'payroll')
                       AND o.payment = p.id AND o.event || '' = r.event) END)";

/// The payment of a line, or the reason why it has none.
struct LineOutcome {
    std::string payment_id{};
    Message failure{};
};

/// Returns the request for a row of SELECT_QUEUED_LINES in a row of SELECT_NEXT_RUN.
PaymentRequest request_for_line(const sql::Row& run, const sql::Row& line) {
    PaymentRequest out =
        payroll_request(run.text("batch"), line.text("person"), line.natural("attempt"));
    if (!line.text("merged_into").empty()) {
        out.users = {
            line.text("merged_into")};  // The account has been merged since the line was queued.
    }
    out.amount = line.amount("amount");
    out.note = run.text("message");
    return out;
}

bool concerns_one_line(const Error& error) {
    return error.code == USER_NOT_FOUND || error.code == SIGNING_POLICY_VIOLATION ||
           error.code == IDEMPOTENCY_KEY_REUSED || error.code == INVALID_AMOUNT ||
           error.code == INVALID_REQUEST;
}

/// Creates the payments together or, if that is rejected, one by one.
Outcome<std::vector<LineOutcome>> create_line_payments(sql::Database& database,
                                                       custody::Signer& signer, const Coin& coin,
                                                       const User& admin,
                                                       std::span<const PaymentRequest> requests) {
    const auto created =
        payments::create_treasury_payments(database, signer, coin, admin, requests);
    std::vector<LineOutcome> out;
    if (created) {
        for (const Payment& payment : *created) {
            out.push_back({.payment_id = payment.id});
        }
    } else if (!concerns_one_line(created.error())) {
        return Err(created.error());
    } else if (requests.size() == 1) {
        out.push_back({.failure = created.error().text});
    } else {
        for (const PaymentRequest& request : requests) {
            TRY(auto one, create_line_payments(database, signer, coin, admin, {&request, 1}));
            out.push_back(std::move(one[0]));
        }
    }
    return out;
}

}  // namespace

Outcome<bool> pay_queued_lines(sql::Database& database, custody::Signer& signer, const Coin& coin,
                               uint32_t payroll_key_lines) {
    TRY(const auto runs, database.run(SELECT_NEXT_RUN));
    if (runs.empty()) {
        return false;
    }
    TRY(const payments::Backlog backlog, payments::read_backlog(database));
    if (backlog.count >= PAYROLL_BACKLOG_MAX) {
        return false;
    }
    const sql::Row& run = runs[0];
    // The run was authorized when it was confirmed, whatever role its administrator has now.
    const User admin{.id = run.text("person"), .role = Role::admin};
    return approvals::transact_as_admin(database, [&]() -> Outcome<bool> {
        TRY(const auto lines,
            database.run(SELECT_QUEUED_LINES, {run.text("event"), LINES_PER_TRANSACTION}));
        if (lines.empty()) {
            return true;  // Another instance has finished this run.
        }
        TRY(const LineSigner key,
            choose_line_signer(database, signer, coin, run.text("event"), payroll_key_lines));
        if (key == LineSigner::undecided) {
            return false;
        }
        std::vector<PaymentRequest> requests;
        requests.reserve(lines.size());
        for (const sql::Row& line : lines) {
            requests.push_back(request_for_line(run, line));
            requests.back().uses_payroll_key = key == LineSigner::payroll_key;
        }
        const uint64_t limit_ms = database.dialect() == sql::Dialect::sqlite
                                      ? SQLITE_TIME_LIMIT_MS
                                      : POSTGRES_TIME_LIMIT_MS;
        const uint64_t began_ms = now_ms();
        size_t count = FIRST_SIGNER_CALL_LINES;
        std::vector<approvals::AdminOperation> operations;
        do {
            const size_t first = operations.size();
            const auto part =
                std::span(requests).subspan(first, std::min(count, requests.size() - first));
            TRY(const auto outcomes, create_line_payments(database, signer, coin, admin, part));
            for (size_t i = 0; i < outcomes.size(); ++i) {
                operations.push_back(
                    {.position = static_cast<uint64_t>(lines[first + i].number("position")),
                     .payment_id = outcomes[i].payment_id,
                     .failure = outcomes[i].failure});
            }
            const uint64_t spent_ms = std::max(now_ms(), began_ms + 1) - began_ms;
            const uint64_t left_ms = limit_ms - std::min(spent_ms, limit_ms);
            count = operations.size() * left_ms / spent_ms;
        } while (operations.size() < requests.size() && count != 0);
        TRY_VOID(approvals::store_operations(database, run.text("event"), operations));
        return true;
    });
}

Outcome<uint64_t> count_queued_lines(sql::Database& database) {
    TRY(const auto rows, database.run("SELECT count(*) FROM admin_operations "
                                      "WHERE state <> 'created' AND state = 'queued'"));
    return rows[0].natural();
}

Outcome<bool> is_payroll_pending(sql::Database& database, const std::string& batch_id) {
    TRY(const auto rows, database.run(SELECT_PENDING_LINE, {batch_id}));
    return !rows.empty();
}

}  // namespace otento::payroll
