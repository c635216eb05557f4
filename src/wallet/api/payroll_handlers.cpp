// Handlers that upload, preview, confirm and report payroll batches.
#include <wallet/api/uploads.hpp>

#include <wallet/coin/coin.hpp>
#include <wallet/money/amount.hpp>
#include <wallet/money/csv.hpp>
#include <wallet/payments/approval_limit.hpp>
#include <wallet/payments/payroll.hpp>
#include <wallet/payments/payroll_key.hpp>
#include <wallet/payments/payroll_queue.hpp>
#include <wallet/payments/user_emails.hpp>

#include <algorithm>

namespace otento::api {
namespace {

using payments::PayrollBatch;
using payments::PayrollResult;

constexpr int64_t BATCHES_PER_PAGE = 20;
constexpr int64_t LINES_PER_PAGE = 100;
constexpr int64_t LINES_PER_PAGE_MAX = 1'000;
constexpr int64_t PAYROLL_OFFSET_MAX = 100'000'000;
// The one-step route waits for the ledger for a base time plus a millisecond for each line. The
// maximum is below the 30 seconds after which proxies commonly give up.
constexpr uint64_t PAYROLL_WAIT_BASE_MS = 5'000;
constexpr uint64_t PAYROLL_WAIT_MAX_MS = 20'000;
constexpr uint64_t PAYROLL_POLL_MS = 50;

constexpr Field BATCH_NAME_FIELD{"name", "The name of the batch, such as \"2027-01 wages\""};
constexpr Field PAYROLL_MESSAGE_FIELD{
    "message", "A message that every recipient of the payroll sees with their payment", false};
constexpr std::string_view BATCH_RESPONSE =
    "The batch: its state (invalid, ready, proposed, sending, done or failed), the hash of its "
    "latest upload (field 'upload'), the number of people and the total, what a confirmation would "
    "pay (fields 'duePeople' and 'due'), what the ledger has confirmed (fields 'paidPeople' and "
    "'paid'), and a page of lines. Each line has its state, problem or failure, and its change "
    "since the previous upload. The field 'matching' counts the lines that the filter selects. The "
    "field 'duplicate' is true if the recipient has never logged in, and another account has their "
    "address without verification.";

/// Selects the lines of a response.
struct LinePage {
    std::string filter{};
    int64_t offset = 0;
    int64_t limit = LINES_PER_PAGE;

    [[nodiscard]] bool selects(const PayrollResult& line, bool has_duplicate) const {
        return filter.empty() || filter == to_string(line.state) ||
               (filter == "differences" && !line.change.empty()) ||
               (filter == "conflicts" && line.conflicts()) ||
               (filter == "duplicates" && has_duplicate);
    }
};

/// Writes the members of a batch that do not depend on its lines.
void write_batch_members(jsonrpc::Writer& out, const PayrollBatch& batch, unsigned decimals) {
    out.key("name").string(batch.name);
    out.key("state").string(to_string(batch.state));
    out.key("upload").string(batch.upload);
    out.key("message").string(batch.message);
    out.key("by").string(batch.uploader_name);
    out.key("atMs").number(batch.uploaded_ms);
    out.key("people").number(batch.people);
    out.key("total").string(money::format_amount(batch.total, decimals));
    out.key("problems").number(batch.problems);
    out.key("pending").number(batch.pending);
    out.key("proposal").string(batch.proposal_id);
}

/// Returns the recipient of a line. For a line without one, it has only the file's address.
Outcome<payments::User> recipient_of(sql::Database& database, const PayrollResult& line) {
    TRY(auto user, payments::find_user(database, line.user_id));
    return user ? *std::move(user) : payments::User{.email = line.email};
}

Outcome<void> write_payroll_line(jsonrpc::Writer& out, const Request& request,
                                           const PayrollResult& line, bool has_duplicate) {
    const unsigned decimals = request.context.coin.decimals;
    TRY(const payments::User user, recipient_of(request.database, line));
    out.begin_object();
    out.key("line").number(line.line);
    out.key("person").string(user.id);
    out.key("name").string(user.name);
    out.key("email").string(user.email);
    out.key("amount").string(money::format_amount(line.amount, decimals));
    out.key("summed").number(line.summed);
    out.key("state").string(to_string(line.state));
    out.key("problem").string(line.problem);
    out.key("failure").string(line.failure);
    out.key("paid").string(money::format_amount(line.paid, decimals));
    out.key("conflict").boolean(line.conflicts());
    out.key("duplicate").boolean(has_duplicate);
    out.key("change").string(line.change);
    out.key("previous").string(line.previous ? money::format_amount(*line.previous, decimals) : "");
    out.key("transaction").string(line.transaction);
    out.end_object();
    return {};
}

HandlerResult batch_response(Request& request, PayrollBatch batch, const LinePage& page) {
    const unsigned decimals = request.context.coin.decimals;
    TRY(const auto results, payments::read_payroll_results(request.database, batch));
    const payments::PayrollTotals totals = payments::sum_payroll(results);
    TRY(const auto clearance, payments::clear_supply_change(request.admin_context(), totals.due));
    if (batch.state == PayrollBatch::State::ready && totals.due_people == 0) {
        batch.state = PayrollBatch::State::done;  // For example after a database restore.
    }
    jsonrpc::Writer out;
    write_batch_members(out.begin_object(), batch, decimals);
    out.key("duePeople").number(totals.due_people);
    out.key("due").string(money::format_amount(totals.due, decimals));
    out.key("needsApproval")
        .boolean(!totals.is_approved && clearance == payments::Clearance::proposal);
    out.key("paidPeople").number(totals.paid_people);
    out.key("paid").string(money::format_amount(totals.paid, decimals));
    out.key("failed").number(totals.failed);
    out.key("conflicts").number(totals.conflicts);
    out.key("differences").number(totals.differences);
    TRY(const auto unreachable, payments::find_unreachable_imports(request.database));
    out.key("lines").begin_array();
    int64_t matching = 0;
    uint64_t duplicates = 0;
    for (const PayrollResult& line : results) {
        const bool has_duplicate = unreachable.contains(line.user_id);
        duplicates += has_duplicate ? 1 : 0;
        if (!page.selects(line, has_duplicate)) {
            continue;
        }
        if (matching >= page.offset && matching < page.offset + page.limit) {
            TRY_VOID(write_payroll_line(out, request, line, has_duplicate));
        }
        ++matching;
    }
    out.end_array().key("matching").number(static_cast<uint64_t>(matching));
    out.key("duplicates").number(duplicates);
    return json(out.end_object().take());
}

HandlerResult get_payroll_batches(Request& request) {
    std::vector<PayrollBatch> batches;
    if (request.values.contains("name")) {
        TRY(batches.emplace_back(),
            payments::read_payroll_batch(request.database, request.value("name")));
    } else {
        TRY(const int64_t offset, read_count_field(request, "offset", 0, PAYROLL_OFFSET_MAX));
        TRY(batches, payments::list_payroll_batches(request.database, BATCHES_PER_PAGE, offset));
    }
    jsonrpc::Writer out;
    out.begin_array();
    for (const PayrollBatch& batch : batches) {
        write_batch_members(out.begin_object(), batch, request.context.coin.decimals);
        out.end_object();
    }
    return json(out.end_array().take());
}

HandlerResult get_payroll_batch(Request& request) {
    constexpr std::string_view FILTERS[] = {
        "",       "invalid", "skipped",     "ready",     "sending",   "done",
        "failed", "removed", "differences", "conflicts", "duplicates"};
    LinePage page{.filter = request.value("filter")};
    if (std::ranges::count(FILTERS, page.filter) == 0) {
        return fail(INVALID_REQUEST, msg::payroll_filter_invalid());
    }
    TRY(page.offset, read_count_field(request, "offset", 0, PAYROLL_OFFSET_MAX));
    TRY(page.limit, read_count_field(request, "limit", LINES_PER_PAGE, LINES_PER_PAGE_MAX));
    TRY(const auto batch, payments::read_payroll_batch(request.database, request.value("name")));
    return batch_response(request, batch, page);
}

/// The Japanese names of the values of PayrollResult::State, in order.
constexpr std::string_view JAPANESE_LINE_STATES[] = {
    "エラー", "支給なし", "未支給", "処理中", "支給済み", "失敗", "ファイルにありません"};

HandlerResult get_payroll_csv(Request& request) {
    const unsigned decimals = request.context.coin.decimals;
    TRY(const auto batch, payments::read_payroll_batch(request.database, request.value("name")));
    TRY(const auto results, payments::read_payroll_results(request.database, batch));
    money::Table rows{
        {"line", "name", "email", "amount", "state", "paid", "reason", "transaction"}};
    const Language language = request.language();
    if (language == Language::ja) {
        rows[0] = {"行",   "氏名",         "メールアドレス", "金額",
                   "状態", "支給済みの額", "理由",           "トランザクション"};
    }
    for (const PayrollResult& line : results) {
        TRY(const payments::User user, recipient_of(request.database, line));
        const Wording state{to_string(line.state),
                                      JAPANESE_LINE_STATES[static_cast<size_t>(line.state)]};
        rows.push_back(
            {line.line == 0 ? "" : std::to_string(line.line), money::text_cell(user.name),
             money::text_cell(user.email), money::format_amount(line.amount, decimals),
             std::string(state.in(language)),
             money::format_amount(line.state == PayrollResult::State::done ? line.paid : uint256{},
                                  decimals),
             request.translate(line.problem + line.failure), line.transaction});
    }
    return csv_download(money::write_csv(rows), "payroll.csv");
}

HandlerResult post_payroll_upload(Request& request) {
    std::string buffer;
    TRY(const table::File file, read_file_fields(request, buffer));
    TRY(const auto batch,
        payments::upload_payroll(request.admin_context(),
                                 {request.value("name"), file, request.value("message")}));
    return batch_response(request, batch, {.filter = batch.problems > 0 ? "invalid" : ""});
}

HandlerResult post_payroll_confirmation(Request& request) {
    TRY_VOID(payments::confirm_payroll(request.admin_context(), request.value("name"),
                                       request.value("upload")));
    start_payroll_job(request);
    return respond_with_payroll(request, request.value("name"));
}

/// Returns the response of the one-step route.
net::HttpResponse run_response(sql::Database& database, const payments::PayrollRun& run,
                               unsigned decimals) {
    const auto found = payments::find_payroll_batch(database, run.batch_id);
    if (!found) {
        return error_response(found.error());
    }
    const PayrollBatch batch = found->value_or(PayrollBatch{});
    const bool is_proposed = batch.state == PayrollBatch::State::proposed;
    jsonrpc::Writer out;
    write_batch_members(out.begin_object(), batch, decimals);
    out.key("again").boolean(run.repeated);
    out.key("id").string(batch.proposal_id);
    out.key("failure").string(
        is_proposed ? msg::payroll_needs_approval()
        : batch.state == PayrollBatch::State::failed
            ? msg::payroll_lines_failed()
            : "");
    net::HttpResponse response = json(out.end_object().take());
    response.status = is_proposed || batch.state == PayrollBatch::State::sending ? 202 : 200;
    return response;
}

HandlerResult post_payroll(Request& request) {
    std::string buffer;
    TRY(const table::File file, read_file_fields(request, buffer));
    TRY(const auto run,
        payments::run_payroll(request.admin_context(), file, request.value("message")));
    start_payroll_job(request);
    TRY(const uint64_t queued, payments::count_queued_lines(request.database));
    auto poll = [run, decimals = request.context.coin.decimals, respond = request.respond,
                 due_ms = uint64_t{0}](sql::Database& database, bool timed_out) mutable {
        if (!timed_out && payments::now_ms() < due_ms) {
            return false;
        }
        due_ms = payments::now_ms() + PAYROLL_POLL_MS;
        const auto pending = payments::is_payroll_pending(database, run.batch_id);
        if (pending && *pending && !timed_out) {
            return false;
        }
        respond(run_response(database, run, decimals));
        return true;
    };
    request.context.defer(std::min(PAYROLL_WAIT_BASE_MS + queued, PAYROLL_WAIT_MAX_MS),
                          std::move(poll));
    return std::optional<net::HttpResponse>{};
}

void add_payroll_report_routes(std::vector<Route>& out) {
    out.push_back({.method = "GET",
                   .path = "/api/admin/payrolls",
                   .access = Access::admin,
                   .description = "List payroll batches with their progress",
                   .fields = {{"name", "List only the batch with this name", false},
                              {"offset", "The number of batches to skip", false}},
                   .response_description =
                       "Up to 20 batches without their lines, most recently uploaded first. The "
                       "field 'pending' counts the lines that wait for the ledger.",
                   .handler = get_payroll_batches});
    out.push_back(
        {.method = "GET",
         .path = "/api/admin/payrolls/batch",
         .access = Access::admin,
         .description = "Get the preview or the results of a payroll batch",
         .fields = {BATCH_NAME_FIELD,
                    {"filter",
                     "Selects lines by state (invalid, skipped, ready, sending, done, failed or "
                     "removed), the changes since the previous upload (differences), the people "
                     "who were paid another amount than the file states (conflicts), or those who "
                     "may have a second account (duplicates)",
                     false},
                    {"offset", "The number of lines to skip", false},
                    {"limit", "The number of lines (default 100, at most 1,000)", false}},
         .response_description = BATCH_RESPONSE,
         .handler = get_payroll_batch});
    out.push_back({.method = "GET",
                   .path = "/api/admin/payrolls/batch.csv",
                   .access = Access::admin,
                   .description = "Export every line of a payroll batch with its result",
                   .fields = {BATCH_NAME_FIELD},
                   .response_description = "A CSV file in UTF-8.",
                   .handler = get_payroll_csv,
                   .content_type = "text/csv"});
}

}  // namespace

Outcome<bool> run_payroll_job(Context& context, sql::Database& database) {
    return payments::pay_queued_lines(database, context.signer(), context.coin,
                                      context.settings.payroll_key_lines);
}

// The ledger decides, because a restored database may know nothing of the allowance.
Outcome<bool> revoke_unused_mint_allowance(Context& context, sql::Database& database) {
    constexpr uint64_t CHECK_INTERVAL_MS = 2'000;
    // Other jobs wake this one far more often than it should run.
    if (payments::now_ms() < context.mint_allowance_due_ms || context.outbox.status().behind) {
        return false;
    }
    context.mint_allowance_due_ms = payments::now_ms() + CHECK_INTERVAL_MS;
    TRY(const auto key, payments::find_idle_payroll_key(database));
    if (!key) {
        return false;
    }
    TRY(const auto unused, with_code(CHAIN_UNAVAILABLE, context.with_node([&](coin::NodeClient& node) {
            return node.call(context.coin.contract, {coin::mint_allowance(*key)});
        })));
    if (!unused[0].is_zero()) {
        TRY_VOID(payments::revoke_mint_allowance(database, context.signer(), context.coin));
    }
    return false;
}

void start_payroll_job(Request& request) {
    // After an error the lines stay queued. The job tries again and logs the error.
    static_cast<void>(run_payroll_job(request.context, request.database).has_value());
    request.context.wake_worker();
    request.context.wake_jobs();
}

HandlerResult respond_with_payroll(Request& request, std::string_view name) {
    TRY(const auto batch, payments::read_payroll_batch(request.database, name));
    jsonrpc::Writer out;
    write_batch_members(out.begin_object(), batch, request.context.coin.decimals);
    net::HttpResponse response = json(out.end_object().take());
    response.status = batch.pending > 0 || !batch.proposal_id.empty() ? 202 : 200;
    return response;
}

void add_payroll_routes(std::vector<Route>& out) {
    add_payroll_report_routes(out);
    out.push_back({.method = "POST",
                   .path = "/api/admin/payrolls/upload",
                   .access = Access::admin,
                   .description = "Upload a file with the columns email and amount for a payroll "
                                  "batch, and preview it without paying",
                   .fields = with_file_fields({BATCH_NAME_FIELD, PAYROLL_MESSAGE_FIELD}),
                   .response_description = BATCH_RESPONSE,
                   .handler = post_payroll_upload});
    out.push_back(
        {.method = "POST",
         .path = "/api/admin/payrolls/confirm",
         .access = Access::admin,
         .description = "Pay everyone whom a batch has not paid yet, and retry its failed lines",
         .fields = {BATCH_NAME_FIELD, {"upload", "The field 'upload' of the preview"}},
         .response_description =
             "The batch without its lines. Its state is 'proposed' if a second administrator must "
             "approve it. The wallet pays in the background, and a repeat pays no one twice.",
         .handler = post_payroll_confirmation});
    out.push_back(
        {.method = "POST",
         .path = "/api/admin/payroll",
         .access = Access::admin,
         .description = "Upload and confirm a payroll in one step. The Idempotency-Key header is "
                        "required and names the batch",
         .fields = with_file_fields({PAYROLL_MESSAGE_FIELD}),
         .response_description =
             "The number of recipients (field 'people'), the total, whether an earlier request has "
             "paid people of this file (field 'again'), and the state: proposed, sending, done or "
             "failed. Repeating the request retries the failed lines and pays no one twice.",
         .handler = post_payroll});
}

}  // namespace otento::api
