#include <wallet/payroll/handlers.hpp>

#include <wallet/accounts/user_changes.hpp>
#include <wallet/api/uploads.hpp>
#include <wallet/approvals/approval_limit.hpp>
#include <wallet/money/amount.hpp>
#include <wallet/payroll/payroll.hpp>
#include <wallet/payroll/payroll_queue.hpp>

namespace otento::payroll {
namespace {

using api::Output;
using api::Request;

constexpr int64_t BATCHES_PER_PAGE = 20;
constexpr uint64_t LINES_PER_PAGE = 100;
constexpr int64_t LINES_PER_PAGE_MAX = 1'000;
constexpr int64_t PAYROLL_OFFSET_MAX = 100'000'000;
// The one-step route waits for the ledger for a base time plus a millisecond for each line. The
// maximum is below the 30 seconds after which proxies commonly give up.
constexpr uint64_t PAYROLL_WAIT_BASE_MS = 5'000;
constexpr uint64_t PAYROLL_WAIT_MAX_MS = 20'000;
constexpr uint64_t PAYROLL_POLL_MS = 50;

constexpr std::string_view BATCH_NAME = "The name of the batch, such as \"2027-01 wages\"";
constexpr std::string_view PAYROLL_MESSAGE =
    "A message that every recipient sees with their payment";

/// Selects the lines of a response.
struct LinePage {
    std::string filter{};
    uint64_t offset = 0;
    uint64_t limit = LINES_PER_PAGE;

    [[nodiscard]] bool selects(const PayrollResult& line, bool has_duplicate) const {
        return filter.empty() || filter == to_string(line.state) ||
               (filter == "differences" && !line.change.empty()) ||
               (filter == "conflicts" && line.conflicts()) ||
               (filter == "duplicates" && has_duplicate);
    }
};

/// Returns the recipient of a line. For a line without one, it has only the file's address.
Outcome<users::User> recipient_of(sql::Database& database, const PayrollResult& line) {
    TRY(auto user, users::find_user(database, line.user_id));
    return user ? *std::move(user) : users::User{.email = line.email};
}

struct ShownLine : PayrollResult {
    users::User user{};
    bool has_duplicate = false;
};
void describe(Output& out, const ShownLine& line) {
    out.type("PayrollLine").field("line", line.line).field("person", line.user.id);
    out.field("name", line.user.name).field("email", line.user.email);
    out.field("amount", line.amount).field("summed", line.summed);
    out.field("state", api::OneOf{to_string(line.state),
                                  "invalid|skipped|ready|sending|done|failed|removed"});
    out.field("problem", line.problem).field("failure", line.failure).field("paid", line.paid);
    out.field("conflict", line.conflicts(), "True if the person was paid another amount");
    out.field("duplicate", line.has_duplicate, "True if the recipient may have a second account");
    out.field("change", api::OneOf{line.change, "|added|changed|removed"},
              "Since the previous upload");
    out.field("previous", api::BlankAmount{line.previous}).field("transaction", line.transaction);
}

struct BatchDetails {
    PayrollBatch batch{};
    PayrollTotals totals{};
    bool needs_approval = false;
    std::vector<ShownLine> lines{};
    uint64_t matching = 0;
    uint64_t duplicates = 0;
};
void describe(Output& out, const BatchDetails& details) {
    const PayrollTotals& totals = details.totals;
    payroll::describe(out, details.batch);
    out.type("PayrollDetails").pending(false).field("duePeople", totals.due_people);
    out.field("due", totals.due, "What a confirmation would pay");
    out.field("needsApproval", details.needs_approval).field("paidPeople", totals.paid_people);
    out.field("paid", totals.paid, "What the ledger has confirmed").field("failed", totals.failed);
    out.field("conflicts", totals.conflicts).field("differences", totals.differences);
    out.field("lines", details.lines).field("duplicates", details.duplicates);
    out.field("matching", details.matching, "The number of lines that the filter selects");
}

Outcome<BatchDetails> read_details(Request& request, const PayrollBatch& batch,
                                   const LinePage& page) {
    TRY(const auto results, read_payroll_results(request.database, batch));
    BatchDetails out{batch, sum_payroll(results)};
    TRY(const auto clearance,
        approvals::clear_supply_change(request.admin_context(), out.totals.due));
    out.needs_approval = !out.totals.is_approved && clearance == approvals::Clearance::proposal;
    if (batch.state == PayrollBatch::State::ready && out.totals.due_people == 0) {
        out.batch.state = PayrollBatch::State::done;  // For example after a database restore.
    }
    TRY(const auto unreachable, accounts::find_unreachable_imports(request.database));
    for (const PayrollResult& line : results) {
        const bool has_duplicate = unreachable.contains(line.user_id);
        out.duplicates += has_duplicate ? 1 : 0;
        if (page.selects(line, has_duplicate) && out.matching++ >= page.offset &&
            out.lines.size() < page.limit) {
            TRY(users::User user, recipient_of(request.database, line));
            out.lines.push_back({line, std::move(user), has_duplicate});
        }
    }
    return out;
}

struct BatchList : api::Input {
    std::optional<std::string> name = change("name", "List only the batch with this name");
    uint64_t offset =
        number("offset", "The number of batches to skip", 0, PAYROLL_OFFSET_MAX).value_or(0);
};

Outcome<std::vector<PayrollBatch>> get_payroll_batches(Request& request, const BatchList& in) {
    if (!in.name) {
        return list_payroll_batches(request.database, BATCHES_PER_PAGE,
                                    static_cast<int64_t>(in.offset));
    }
    TRY(auto batch, read_payroll_batch(request.database, *in.name));
    return std::vector{std::move(batch)};
}

struct BatchName : api::Input {
    std::string name = required("name", BATCH_NAME);
};
struct BatchLines : BatchName {
    LinePage page{
        choice(
            "filter",
            "Selects lines by state, or the changes since the previous upload (differences), "
            "the people who were paid another amount (conflicts), or those who may have a "
            "second account (duplicates)",
            "invalid|skipped|ready|sending|done|failed|removed|differences|conflicts|duplicates"),
        number("offset", "The number of lines to skip", 0, PAYROLL_OFFSET_MAX).value_or(0),
        number("limit", "100 by default", 0, LINES_PER_PAGE_MAX).value_or(LINES_PER_PAGE)};
};

Outcome<BatchDetails> get_payroll_batch(Request& request, const BatchLines& in) {
    TRY(const auto batch, read_payroll_batch(request.database, in.name));
    return read_details(request, batch, in.page);
}

Outcome<net::HttpResponse> get_payroll_csv(Request& request, const BatchName& in) {
    const unsigned decimals = request.context.coin.decimals;
    const Language language = request.language();
    TRY(const auto batch, read_payroll_batch(request.database, in.name));
    TRY(const auto results, read_payroll_results(request.database, batch));
    money::Table rows{money::headings(msg::payroll_headings().in(language))};
    for (const PayrollResult& line : results) {
        TRY(const users::User user, recipient_of(request.database, line));
        rows.push_back(
            {line.line == 0 ? "" : std::to_string(line.line), money::text_cell(user.name),
             money::text_cell(user.email), money::format_amount(line.amount, decimals),
             label("line", to_string(line.state)).in(language),
             money::format_amount(line.state == PayrollResult::State::done ? line.paid : uint256{},
                                  decimals),
             line.problem.in(language) + line.failure.in(language), line.transaction});
    }
    return api::csv_download(rows, "payroll.csv");
}

struct PayrollFile : api::Upload {
    std::string message = optional("message", PAYROLL_MESSAGE);
};
struct NamedPayrollFile : PayrollFile {
    std::string name = required("name", BATCH_NAME);
};

Outcome<BatchDetails> post_payroll_upload(Request& request, const NamedPayrollFile& in) {
    Bytes buffer;
    TRY(const table::File file, in.file(buffer));
    TRY(const auto batch, upload_payroll(request.admin_context(), {in.name, file, in.message}));
    return read_details(request, batch, {.filter = batch.problems > 0 ? "invalid" : ""});
}

struct Confirmation : BatchName {
    std::string upload = required("upload", "The field 'upload' of the preview");
};

Outcome<PayrollBatch> post_payroll_confirmation(Request& request, const Confirmation& in) {
    TRY_VOID(confirm_payroll(request.admin_context(), in.name, in.upload));
    return start_paying(request, in.name);
}

void start_payroll_job(Request& request) {
    api::Context& context = request.context;
    // After an error the lines stay queued. The job tries again and logs the error.
    static_cast<void>(pay_queued_lines(request.database, context.signer(), context.coin,
                                       context.settings.payroll_key_lines)
                          .has_value());
    context.wake_worker();
    context.wake_jobs();
}

struct PaidBatch {
    PayrollBatch batch{};
    bool repeated = false;
};
void describe(Output& out, const PaidBatch& paid) {
    using enum PayrollBatch::State;
    payroll::describe(out, paid.batch);
    out.type("Paid").field("again", paid.repeated,
                           "True if an earlier request has paid some lines");
    out.field("id", paid.batch.proposal_id);
    out.field("failure", paid.batch.state == proposed ? msg::payroll_needs_approval()
                         : paid.batch.state == failed ? msg::payroll_lines_failed()
                                                      : Message());
}

Outcome<api::Sent<PaidBatch>> post_payroll(Request& request, const PayrollFile& in) {
    Bytes buffer;
    TRY(const table::File file, in.file(buffer));
    TRY(const auto run, run_payroll(request.admin_context(), file, in.message));
    start_payroll_job(request);
    TRY(const uint64_t queued, count_queued_lines(request.database));
    // Reading the batch takes much longer than asking whether it is pending.
    auto poll = [run, send = request.send, due_ms = uint64_t{0}](sql::Database& database,
                                                                 bool timed_out) mutable {
        if (!timed_out && store::now_ms() < due_ms) {
            return false;
        }
        due_ms = store::now_ms() + PAYROLL_POLL_MS;
        if (is_payroll_pending(database, run.batch_id).value_or(false) && !timed_out) {
            return false;
        }
        if (const auto found = find_payroll_batch(database, run.batch_id)) {
            send(PaidBatch{found->value_or(PayrollBatch{}), run.repeated});
        } else {
            send.reject(found.error());
        }
        return true;
    };
    request.context.defer(std::min(PAYROLL_WAIT_BASE_MS + queued, PAYROLL_WAIT_MAX_MS),
                          std::move(poll));
    return api::Sent<PaidBatch>{};
}

}  // namespace

void describe(Output& out, const PayrollBatch& batch) {
    out.type("Payroll").pending(batch.pending > 0 || !batch.proposal_id.empty());
    out.field("name", batch.name).field("message", batch.message);
    out.field("state",
              api::OneOf{to_string(batch.state), "invalid|ready|proposed|sending|done|failed"});
    out.field("upload", batch.upload, "The hash of the latest upload");
    out.field("by", batch.uploader_name).field("atMs", batch.uploaded_ms);
    out.field("people", batch.people).field("total", batch.total).field("problems", batch.problems);
    out.field("pending", batch.pending, "The number of lines that wait for the ledger");
    out.field("proposal", batch.proposal_id);
}

Outcome<PayrollBatch> start_paying(Request& request, std::string_view name) {
    start_payroll_job(request);
    return read_payroll_batch(request.database, name);
}

void add_payroll_routes(api::Routes& routes) {
    using api::Access;
    routes.get("/api/admin/payrolls", Access::admin, "payrolls", get_payroll_batches,
               "List 20 payroll batches with their progress, most recently uploaded first");
    routes.get("/api/admin/payrolls/batch", Access::admin, "payroll", get_payroll_batch,
               "Get the preview or the results of a payroll batch");
    routes.get("/api/admin/payrolls/batch.csv", Access::admin, "exportPayroll", get_payroll_csv,
               "Export every line of a payroll batch with its result",
               {.content_type = "text/csv"});
    routes.post("/api/admin/payrolls/upload", Access::admin, "uploadPayroll", post_payroll_upload,
                "Upload a file with the columns email and amount, and preview it without paying");
    routes.post("/api/admin/payrolls/confirm", Access::admin, "confirmPayroll",
                post_payroll_confirmation,
                "Pay everyone whom a batch has not paid yet, and retry its failed lines",
                {.details = "The wallet pays in the background, and a repeat pays no one twice."});
    routes.post("/api/admin/payroll", Access::admin, "payWages", post_payroll,
                "Upload and confirm a payroll in one step",
                {.details = "The key names the batch. A repeat retries the failed lines.",
                 .key = api::Key::required});
}

}  // namespace otento::payroll
