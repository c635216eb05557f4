#include <wallet/payroll/payroll_batch.hpp>

#include <common/base/hex.hpp>
#include <common/base/utf8.hpp>
#include <common/crypto/keccak.hpp>
#include <wallet/approvals/admin_operations.hpp>
#include <wallet/payroll/payroll_recovery.hpp>

#include <algorithm>
#include <array>
#include <unordered_map>

namespace otento::payroll {
namespace {

using store::now_ms;

constexpr size_t BATCH_NAME_CHARACTERS_MAX = 100;
constexpr std::array<std::string_view, 6> BATCH_STATES{"invalid", "ready", "proposed",
                                                       "sending", "done",  "failed"};
constexpr std::array<std::string_view, 7> LINE_STATES{"invalid", "skipped", "ready",  "sending",
                                                      "done",    "failed",  "removed"};

constexpr std::string_view SELECT_BATCHES = R"(
    SELECT b.id, b.name, b.upload, b.previous_upload, b.message, p.name AS uploader, b.people, b.total,
           b.problems, b.at_ms, (SELECT max(q.id) FROM proposals q WHERE q.receiver = b.id) AS proposal
    FROM payroll_batches b LEFT JOIN people p ON p.id = b.person )";

constexpr std::string_view SELECT_PAYROLL_LINES = R"(
    SELECT line, person, email, amount, summed, problem FROM payroll_lines
    WHERE upload = $1 ORDER BY line)";

// Every attempt to pay a person in a batch, including those of releases without batches.
constexpr std::string_view SELECT_ATTEMPTS = R"(
    SELECT o.person, coalesce(p.amount, o.amount) AS amount, coalesce(p.state, o.state) AS state,
           coalesce(p.failure, o.failure) AS failure, p.tx, r.approved, o.attempt
    FROM payroll_runs r JOIN admin_operations o ON o.event = r.event
    LEFT JOIN payments p ON p.id = o.payment
    WHERE r.batch = $1
    UNION ALL
    SELECT p.receiver, p.amount, p.state, p.failure, p.tx, 0, 0
    FROM payroll_legacy_payments l JOIN payments p ON p.id = l.payment
    WHERE l.prefix = lower($2))";

PayrollBatch batch_of(const sql::Row& row) {
    return {.id = row.text("id"),
            .name = row.text("name"),
            .upload = row.text("upload"),
            .previous_upload = row.text("previous_upload"),
            .message = row.text("message"),
            .uploader_name = row.text("uploader"),
            .people = row.natural("people"),
            .total = row.amount("total"),
            .problems = row.natural("problems"),
            .uploaded_ms = row.natural("at_ms"),
            .proposal_id = row.text("proposal")};
}

/// Sets the state of each batch from the operations of its runs.
Outcome<std::vector<PayrollBatch>> with_progress(sql::Database& database,
                                                 const std::vector<sql::Row>& rows) {
    std::vector<PayrollBatch> out;
    std::vector<std::vector<sql::Row>> runs;
    uint64_t since_ms = now_ms();
    for (const sql::Row& row : rows) {
        out.push_back(batch_of(row));
        TRY(runs.emplace_back(),
            database.run("SELECT event, upload, at_ms, recovered FROM payroll_runs "
                         "WHERE batch = $1 ORDER BY at_ms",
                         {out.back().id}));
        if (!runs.back().empty()) {
            since_ms = std::min(since_ms, runs.back().front().natural("at_ms"));
        }
    }
    TRY(auto unconfirmed, approvals::unconfirmed_operations(database, since_ms));
    for (size_t i = 0; i < out.size(); ++i) {
        using enum PayrollBatch::State;
        PayrollBatch& batch = out[i];
        for (const sql::Row& run : runs[i]) {
            batch.pending += unconfirmed[run.text("event")].pending;
        }
        batch.is_confirmed = !runs[i].empty() && runs[i].back().text("upload") == batch.upload;
        if (batch.pending > 0) {
            batch.state = sending;
        } else if (batch.problems > 0) {
            batch.state = invalid;
        } else if (!batch.proposal_id.empty()) {
            batch.state = proposed;
        } else if (runs[i].empty()) {
            batch.state = ready;
        } else {
            // Only the lines show what a later run or upload has left to pay, and whether a ledger
            // restore has removed a payment that the database lacks.
            const auto may_be_incomplete = [&](const sql::Row& run) {
                return unconfirmed[run.text("event")].failed > 0 || run.flag("recovered");
            };
            batch.state = done;
            if (!batch.is_confirmed || std::ranges::any_of(runs[i], may_be_incomplete)) {
                TRY(const auto results, read_payroll_results(database, batch));
                if (const PayrollTotals totals = sum_payroll(results); totals.due_people > 0) {
                    batch.state = batch.is_confirmed && totals.failed > 0 ? failed : ready;
                }
            }
        }
    }
    return out;
}

Outcome<std::vector<PayrollLine>> read_upload(sql::Database& database, const std::string& upload) {
    TRY(const auto rows, database.run(SELECT_PAYROLL_LINES, {upload}));
    std::vector<PayrollLine> out;
    out.reserve(rows.size());
    for (const sql::Row& row : rows) {
        out.push_back({.line = row.natural("line"),
                       .user_id = row.text("person"),
                       .email = row.text("email"),
                       .amount = row.amount("amount"),
                       .summed = row.natural("summed"),
                       .problem = row.message("problem")});
    }
    return out;
}

/// Collects the results of a batch, with one result for each person.
class PayrollComparison {
  public:
    /// @param merges  Rows with the ID of a merged duplicate and that of the account that was kept.
    explicit PayrollComparison(const std::vector<sql::Row>& merges) {
        for (const sql::Row& row : merges) {
            kept_account_.emplace(row.text("id"), row.text("merged_into"));
        }
    }

    void add_line(PayrollLine line) {
        if (line.user_id.empty()) {
            results_.push_back({std::move(line), PayrollResult::State::invalid});
            return;
        }
        PayrollResult& result = result_of(line.user_id);
        if (result.line == 0) {
            line.user_id = result.user_id;
            static_cast<PayrollLine&>(result) = std::move(line);
        } else {
            result.amount = result.amount + line.amount;
            result.summed += line.summed;
        }
        result.state =
            result.amount.is_zero() ? PayrollResult::State::skipped : PayrollResult::State::ready;
    }

    void add_previous_line(const PayrollLine& line) {
        if (!line.user_id.empty()) {
            PayrollResult& result = result_of(line.user_id);
            result.previous = result.previous.value_or(uint256{}) + line.amount;
        }
    }

    /// Adds a row of SELECT_ATTEMPTS.
    void add_attempt(const sql::Row& row) {
        using enum PayrollResult::State;
        PayrollResult& result = result_of(row.text("person"));
        const uint256 amount = row.amount("amount");
        const auto attempt = row.natural("attempt");
        const bool is_latest = attempt >= result.attempts;
        result.attempts = std::max(result.attempts, attempt);
        if (row.text("state") != "failed") {
            result.state = row.text("state") == "done" && result.state != sending ? done : sending;
            result.paid = result.paid + amount;
            result.failure = row.message("failure");
            result.transaction = row.text("tx");
        } else if (result.is_due()) {
            result.state = failed;
            result.failure = is_latest ? row.message("failure") : result.failure;
            result.is_approved =
                result.is_approved || (row.flag("approved") && amount == result.amount);
        }
    }

    std::vector<PayrollResult> finish(bool has_previous_upload) {
        std::erase_if(results_, [](const PayrollResult& one) {
            return one.line == 0 && !one.previous && one.paid.is_zero();
        });
        for (PayrollResult& one : results_) {
            if (one.line == 0) {
                one.change = "removed";
            } else if (has_previous_upload && one.problem.empty() && one.previous != one.amount) {
                one.change = one.previous ? "changed" : "added";
            }
        }
        return std::move(results_);
    }

  private:
    PayrollResult& result_of(const std::string& user_id) {
        const auto kept = kept_account_.find(user_id);
        const std::string& id = kept == kept_account_.end() ? user_id : kept->second;
        const auto [entry, is_new] = index_of_user_.emplace(id, results_.size());
        if (is_new) {
            results_.push_back({{.user_id = id}, PayrollResult::State::removed});
        }
        return results_[entry->second];
    }

    std::unordered_map<std::string, std::string> kept_account_;
    std::unordered_map<std::string, size_t> index_of_user_;
    std::vector<PayrollResult> results_;
};

}  // namespace

std::string_view to_string(PayrollBatch::State state) noexcept {
    return BATCH_STATES[static_cast<size_t>(state)];
}

std::string_view to_string(PayrollResult::State state) noexcept {
    return LINE_STATES[static_cast<size_t>(state)];
}

// The contract references of a batch's payments are derived from its ID, so this normalization must
// never change.
Outcome<std::string> payroll_batch_id(std::string_view name) {
    std::string normalized;
    size_t characters = 0;
    for (bool after_space = false; !name.empty(); ++characters) {
        const Utf8Character next = first_character(name);
        const std::string_view bytes = name.substr(0, std::max<size_t>(next.size, 1));
        name.remove_prefix(bytes.size());
        char32_t c =
            next.code >= U'！' && next.code <= U'～' ? next.code - U'！' + U'!' : next.code;
        c = c >= U'A' && c <= U'Z' ? c - U'A' + U'a' : c;
        const bool is_space = next.size != 0 && (c <= U' ' || c == U'\u00a0' || c == U'\u3000');
        if (!is_space) {
            normalized += after_space && !normalized.empty() ? " " : "";
            normalized +=
                next.size != 0 && c < 0x80 ? std::string{static_cast<char>(c)} : std::string(bytes);
        }
        after_space = is_space;
    }
    if (normalized.empty() || characters > BATCH_NAME_CHARACTERS_MAX) {
        return fail(INVALID_REQUEST, msg::payroll_name_invalid());
    }
    const Hash hash = crypto::keccak256(bytes_of(normalized));
    return to_hex(BytesView(hash).first(16));
}

Outcome<std::optional<PayrollBatch>> find_payroll_batch(sql::Database& database,
                                                        const std::string& id) {
    TRY(const auto rows, database.run(std::string(SELECT_BATCHES) + "WHERE b.id = $1", {id}));
    TRY(auto batches, with_progress(database, rows));
    return batches.empty() ? std::nullopt : std::optional(std::move(batches[0]));
}

Outcome<std::vector<PayrollBatch>> list_payroll_batches(sql::Database& database, int64_t limit,
                                                        int64_t offset) {
    TRY(const auto rows,
        database.run(std::string(SELECT_BATCHES) + "ORDER BY b.at_ms DESC, b.id LIMIT $1 OFFSET $2",
                     {limit, offset}));
    return with_progress(database, rows);
}

Outcome<std::vector<PayrollResult>> compare_payroll(sql::Database& database,
                                                    const PayrollBatch& batch,
                                                    std::vector<PayrollLine> lines) {
    TRY(const auto merges,
        database.run("SELECT id, merged_into FROM people WHERE merged_into <> ''"));
    PayrollComparison comparison(merges);
    for (PayrollLine& line : lines) {
        comparison.add_line(std::move(line));
    }
    TRY(const auto previous, read_upload(database, batch.previous_upload));
    for (const PayrollLine& line : previous) {
        comparison.add_previous_line(line);
    }
    TRY(const auto attempts, database.run(SELECT_ATTEMPTS, {batch.id, batch.name + " "}));
    for (const sql::Row& row : attempts) {
        comparison.add_attempt(row);
    }
    std::vector<PayrollResult> out = comparison.finish(!batch.previous_upload.empty());
    TRY_VOID(add_lost_payments(database, batch.id, out));
    return out;
}

Outcome<std::vector<PayrollResult>> read_payroll_results(sql::Database& database,
                                                         const PayrollBatch& batch) {
    TRY(auto lines, read_upload(database, batch.upload));
    return compare_payroll(database, batch, std::move(lines));
}

PayrollTotals sum_payroll(std::span<const PayrollResult> results) {
    PayrollTotals out;
    for (const PayrollResult& one : results) {
        if (one.is_due()) {
            ++out.due_people;
            out.due = out.due + one.amount;
            out.is_approved = out.is_approved && one.is_approved;
        } else if (one.state == PayrollResult::State::done) {
            ++out.paid_people;
            out.paid = out.paid + one.paid;
        }
        out.failed += one.state == PayrollResult::State::failed ? 1 : 0;
        out.conflicts += one.conflicts() ? 1 : 0;
        out.differences += one.change.empty() ? 0 : 1;
    }
    return out;
}

}  // namespace otento::payroll
