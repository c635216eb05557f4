#include <wallet/payroll/payroll.hpp>

#include <common/base/hex.hpp>
#include <common/crypto/keccak.hpp>
#include <wallet/accounts/csv_import.hpp>
#include <wallet/approvals/approval_limit.hpp>
#include <wallet/money/amount.hpp>

#include <fmt/format.h>

#include <algorithm>
#include <ranges>

namespace otento::payroll {
namespace {

using store::now_ms;

constexpr std::string_view INSERT_PAYROLL_LINES = R"(
    INSERT INTO payroll_lines(upload, line, person, email, amount, summed, problem)
    VALUES {} ON CONFLICT DO NOTHING)";

constexpr std::string_view UPSERT_BATCH = R"(
    INSERT INTO payroll_batches(id, name, upload, previous_upload, message, person, people, total,
                                problems, at_ms)
    VALUES ($1, $2, $3, '', $4, $5, $6, $7, $8, $9)
    ON CONFLICT (id) DO UPDATE SET
        previous_upload = payroll_batches.upload, upload = excluded.upload,
        message = excluded.message, person = excluded.person, people = excluded.people,
        total = excluded.total, problems = excluded.problems, at_ms = excluded.at_ms)";

// Distinct times keep the runs of a batch in their order.
constexpr std::string_view INSERT_RUN = R"(
    INSERT INTO payroll_runs(event, batch, upload, message, person, approved, recovered, at_ms)
    VALUES ($1, $2, $3, $4, $5, $6, $7, (SELECT at_ms FROM deeds WHERE id = $1)))";

std::string short_hash(const std::string& text) {
    const Hash hash = crypto::keccak256(bytes_of(text));
    return to_hex(BytesView(hash).first(16));
}

/// A file that has been read but not stored.
struct ParsedUpload {
    PayrollBatch batch{};
    std::vector<PayrollLine> lines{};
};

Outcome<ParsedUpload> parse_upload(const AdminContext& context, const PayrollUpload& upload) {
    ParsedUpload out{.batch = {.name = upload.name, .message = upload.message}};
    TRY(out.batch.id, payroll_batch_id(upload.name));
    TRY_VOID(approvals::validate_message(upload.message));
    TRY(out.lines, read_payroll_file(context.database, context.coin, upload.file));
    std::string content =
        fmt::format("{} {} {}\n", out.batch.id, upload.message.size(), upload.message);
    for (const PayrollLine& line : out.lines) {
        content +=
            fmt::format("{} {} {} {} {} {} {}\n", line.line, line.user_id, line.amount.to_decimal(),
                        line.summed, line.email.size(), line.email, line.problem);
        if (!line.problem.empty()) {
            ++out.batch.problems;
        } else if (!line.amount.is_zero()) {
            ++out.batch.people;
            out.batch.total = out.batch.total + line.amount;
        }
    }
    out.batch.upload = to_hex(crypto::keccak256(bytes_of(content)));
    return out;
}

/// Stores the lines of an upload. It needs no transaction, so it does not delay other payments:
/// nothing refers to the lines yet, and storing them again changes nothing.
Outcome<void> store_lines(sql::Database& database, const ParsedUpload& upload) {
    std::vector<sql::Value> values;
    for (const PayrollLine& line : upload.lines) {
        values.insert(values.end(), {upload.batch.upload, static_cast<int64_t>(line.line),
                                     line.user_id, line.email, line.amount.to_decimal(),
                                     static_cast<int64_t>(line.summed), line.problem.stored()});
    }
    return approvals::insert_many(database, INSERT_PAYROLL_LINES, 7, std::move(values));
}

/// Makes an upload the latest one of its batch. The caller must hold the administrators' lock.
Outcome<void> publish_upload(const AdminContext& context, const PayrollBatch& batch) {
    TRY(const auto before, find_payroll_batch(context.database, batch.id));
    if (before && before->upload == batch.upload) {
        return {};
    }
    if (before) {
        TRY_VOID(approvals::withdraw_proposal(context, before->proposal_id));
    }
    TRY_VOID(context.database.run(
        UPSERT_BATCH, {batch.id, batch.name, batch.upload, batch.message, context.admin.id,
                       static_cast<int64_t>(batch.people), batch.total.to_decimal(),
                       static_cast<int64_t>(batch.problems), static_cast<int64_t>(now_ms())}));
    TRY_VOID(approvals::record_action(context,
                                      {.action = {.kind = approvals::UPLOAD_ACTION,
                                                  .amount = batch.total,
                                                  .recipients = batch.people,
                                                  .note = before ? before->name : batch.name}}));
    return {};
}

/// The lines that a confirmation pays.
struct DueLines {
    approvals::Action action{};
    std::vector<approvals::AdminOperation> operations{};
    bool is_approved = false;
    bool has_recovered = false;  ///< True if a line is left out because only the ledger has it.
    std::string hash{};  ///< Identifies exactly these lines, and is the ID of their proposal.
};

DueLines due_lines(const PayrollBatch& batch, std::span<const PayrollResult> results) {
    const PayrollTotals totals = sum_payroll(results);
    DueLines out{.action = {.kind = approvals::PAYROLL_ACTION,
                            .user_id = batch.id,
                            .amount = totals.due,
                            .recipients = totals.due_people,
                            .note = batch.name},
                 .is_approved = totals.is_approved,
                 .has_recovered = std::ranges::any_of(results, &PayrollResult::is_recovered)};
    std::string content = batch.upload;
    for (const PayrollResult& one : results) {
        if (one.is_due()) {
            out.operations.push_back({.position = one.line,
                                      .user_id = one.user_id,
                                      .amount = one.amount,
                                      .attempt = one.attempts + 1});
            content += fmt::format(" {} {}", one.line, one.attempts);
        }
    }
    out.hash = short_hash(content);
    return out;
}

/// Records the run in the audit log, which queues its lines.
Outcome<void> queue_lines(const AdminContext& context, const PayrollBatch& batch,
                          const DueLines& due, approvals::AuditRecord record) {
    record.action = due.action;
    record.operations = due.operations;
    TRY(const std::string event, approvals::record_action(context, record));
    TRY_VOID(context.database.run(
        INSERT_RUN,
        {event, batch.id, batch.upload, batch.message, context.admin.id,
         int64_t{record.step == approvals::Step::approved}, int64_t{due.has_recovered}}));
    return {};
}

/// Pays or proposes the due lines. The caller must hold the administrators' lock.
Outcome<Submission> start_or_propose(const AdminContext& context, const PayrollBatch& batch,
                                     std::span<const PayrollResult> results) {
    const DueLines due = due_lines(batch, results);
    TRY(const approvals::Clearance clearance,
        approvals::clear_supply_change(context, due.action.amount));
    const bool needs_approval = !due.is_approved && clearance == approvals::Clearance::proposal;
    if (needs_approval && batch.proposal_id == due.hash) {
        return Submission{.proposal_id = due.hash};
    }
    TRY_VOID(approvals::withdraw_proposal(context, batch.proposal_id));
    if (needs_approval) {
        std::vector<std::string> recipients;
        for (const approvals::AdminOperation& line :
             due.operations | std::views::take(payments::RECIPIENTS_MAX)) {
            recipients.push_back(line.user_id);
        }
        return approvals::store_proposal(context, due.hash, due.action, recipients);
    }
    // A confirmation that has nothing to pay is recorded once for each upload.
    if (!due.operations.empty() || !batch.is_confirmed) {
        TRY_VOID(queue_lines(context, batch, due,
                             {.counts_against_limit =
                                  clearance == approvals::Clearance::counted && !due.is_approved}));
    }
    return Submission{.payroll_name = batch.name};
}

Error problems_of(std::span<const PayrollLine> lines) {
    std::vector<table::Problem> problems;
    for (const PayrollLine& line : lines) {
        if (!line.problem.empty()) {
            problems.push_back({line.line, line.problem});
        }
    }
    return {INVALID_CSV, msg::nothing_paid({.cause = accounts::list_problems(problems)})};
}

Error conflict_with_payment(const Coin& coin, const PayrollResult& line) {
    return {IDEMPOTENCY_KEY_REUSED,
            msg::payroll_line_conflict({.amount = money::format_amount(line.amount, coin.decimals),
                                        .email = line.email,
                                        .line = line.line,
                                        .paid = money::format_amount(line.paid, coin.decimals)})};
}

}  // namespace

Outcome<PayrollBatch> upload_payroll(const AdminContext& context, const PayrollUpload& upload) {
    TRY(const ParsedUpload parsed, parse_upload(context, upload));
    TRY_VOID(store_lines(context.database, parsed));
    TRY_VOID(approvals::transact_as_admin(context.database,
                                          [&] { return publish_upload(context, parsed.batch); }));
    return read_payroll_batch(context.database, upload.name);
}

Outcome<PayrollBatch> read_payroll_batch(sql::Database& database, std::string_view name) {
    TRY(const std::string id, payroll_batch_id(name));
    TRY(auto batch, find_payroll_batch(database, id));
    if (!batch) {
        return fail(PAYROLL_NOT_FOUND, msg::payroll_not_found());
    }
    return *std::move(batch);
}

Outcome<Submission> confirm_payroll(const AdminContext& context, std::string_view name,
                                    const std::string& upload) {
    return approvals::transact_as_admin(context.database, [&]() -> Outcome<Submission> {
        TRY(const PayrollBatch batch, read_payroll_batch(context.database, name));
        if (batch.upload != upload) {
            return fail(PAYROLL_CHANGED, msg::payroll_replaced());
        }
        if (batch.problems > 0) {
            return fail(INVALID_CSV, msg::payroll_has_problems());
        }
        TRY(const auto results, read_payroll_results(context.database, batch));
        return start_or_propose(context, batch, results);
    });
}

Outcome<Submission> start_approved_payroll(const AdminContext& context,
                                           const approvals::AuditRecord& record) {
    TRY(const PayrollBatch batch, read_payroll_batch(context.database, record.action.note));
    TRY(const auto results, read_payroll_results(context.database, batch));
    const DueLines due = due_lines(batch, results);
    if (due.hash != record.request_id) {
        return fail(PAYROLL_CHANGED, msg::payroll_changed());
    }
    TRY_VOID(queue_lines(context, batch, due, record));
    return Submission{.payroll_name = record.action.note};
}

Outcome<PayrollRun> run_payroll(const AdminContext& context, const table::File& file,
                                const std::string& message) {
    if (!payroll_batch_id(context.idempotency_key)) {
        return fail(IDEMPOTENCY_KEY_REQUIRED, msg::payroll_needs_key());
    }
    TRY(ParsedUpload parsed, parse_upload(context, {context.idempotency_key, file, message}));
    if (parsed.batch.problems > 0) {
        return Err(problems_of(parsed.lines));
    }
    TRY_VOID(store_lines(context.database, parsed));
    return approvals::transact_as_admin(context.database, [&]() -> Outcome<PayrollRun> {
        TRY_VOID(publish_upload(context, parsed.batch));
        TRY(const PayrollBatch batch, read_payroll_batch(context.database, parsed.batch.name));
        TRY(const auto results, compare_payroll(context.database, batch, std::move(parsed.lines)));
        PayrollRun out{.batch_id = batch.id};
        for (const PayrollResult& one : results) {
            if (one.line != 0 && one.conflicts()) {
                return Err(conflict_with_payment(context.coin, one));
            }
            out.repeated = out.repeated || (one.line != 0 && !one.paid.is_zero());
        }
        TRY_VOID(start_or_propose(context, batch, results));
        return out;
    });
}

}  // namespace otento::payroll
