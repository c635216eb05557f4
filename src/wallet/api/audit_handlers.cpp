// Handlers for auditors: reconciliation, the audit log and rejected requests.
#include <wallet/api/uploads.hpp>

#include <wallet/money/amount.hpp>
#include <wallet/money/csv.hpp>
#include <wallet/payments/audit_log.hpp>
#include <wallet/payments/company.hpp>
#include <wallet/payments/reconciliation.hpp>

#include <fmt/chrono.h>
#include <fmt/format.h>

namespace otento::api {
namespace {

constexpr int64_t AUDIT_ROWS_MAX = 500;
constexpr int64_t AUDIT_EXPORT_PAGE = 5'000;
constexpr size_t AUDIT_EXPORT_ROWS_MAX = 200'000;
constexpr Field AUDIT_SEARCH_FIELD{
    "find", "Text to search for in names, email addresses and descriptions", false};
constexpr Field AUDIT_BEFORE_FIELD{"before", "List the events before the one with this 'id'",
                                   false};

HandlerResult get_rejections(Request& request) {
    TRY(const auto rejections, payments::list_rejections(request.database, AUDIT_ROWS_MAX));
    jsonrpc::Writer out;
    out.begin_array();
    for (const payments::Rejection& rejection : rejections) {
        out.begin_object();
        out.key("what").string(rejection.description);
        out.key("by").string(rejection.user_name);
        out.key("count").number(rejection.count);
        out.key("atMs").number(rejection.last_ms);
        out.end_object();
    }
    return json(out.end_array().take());
}

/// Returns the amount of an event, or an empty string if its action has none.
std::string event_amount(const payments::AuditEvent& event, unsigned decimals) {
    const payments::Action& action = event.action;
    const bool may_be_zero =
        action.kind == payments::LIMIT_ACTION || action.kind == to_string(payments::Kind::grant);
    return action.amount.is_zero() && !may_be_zero ? std::string()
                                                   : money::format_amount(action.amount, decimals);
}

HandlerResult get_audit_events(Request& request) {
    TRY(const int64_t limit, read_count_field(request, "limit", AUDIT_ROWS_MAX, AUDIT_ROWS_MAX));
    TRY(const auto events, payments::list_audit_events(
                               request.database, limit,
                               {.text = request.value("find"), .before = request.value("before")}));
    jsonrpc::Writer out;
    out.begin_array();
    for (const payments::AuditEvent& event : events) {
        out.begin_object();
        out.key("id").string(event.cursor);
        out.key("by").string(event.admin_name);
        out.key("byEmail").string(event.admin_email);
        out.key("deed").string(event.description);
        out.key("atMs").number(event.at_ms);
        out.key("action").string(event.action.kind);
        out.key("step").string(event.step);
        out.key("proposedBy").string(event.proposer_name);
        out.key("to").string(event.user_name);
        out.key("toEmail").string(event.user_email);
        out.key("amount").string(event_amount(event, request.context.coin.decimals));
        out.key("people").number(event.action.recipients);
        out.key("note").string(event.action.note);
        out.key("outcome").string(event.outcome);
        out.key("transactions").number(event.operations);
        out.key("failed").number(event.unconfirmed.failed);
        out.key("failure").string(event.unconfirmed.failure);
        out.end_object();
    }
    return json(out.end_array().take());
}

std::vector<std::string> english_audit_row(const payments::AuditEvent& event, unsigned decimals) {
    const auto seconds = static_cast<std::time_t>(event.at_ms / 1'000);
    return {fmt::format("{:%Y-%m-%d %H:%M:%S}", fmt::gmtime(seconds)),
            money::text_cell(event.admin_name),
            event.admin_email,
            event.step,
            event.action.kind,
            money::text_cell(event.proposer_name),
            money::text_cell(event.user_name),
            event_amount(event, decimals),
            std::to_string(event.action.recipients),
            event.outcome,
            event.description,
            event.cursor};
}

/// The row ends with the stored English description, which is the record that counts.
std::vector<std::string> japanese_audit_row(const payments::AuditEvent& event, unsigned decimals,
                                            const cctz::time_zone& zone) {
    const cctz::time_point<cctz::seconds> time{
        cctz::seconds(static_cast<int64_t>(event.at_ms / 1'000))};
    const char* const outcome = event.outcome == "done"     ? "完了"
                                : event.outcome == "failed" ? "失敗"
                                : event.outcome.empty()     ? ""
                                                            : "処理中";
    return {cctz::format("%Y/%m/%d %H:%M:%S", time, zone),
            money::text_cell(event.admin_name),
            event.admin_email,
            translation::to_japanese(event.description),
            money::text_cell(event.proposer_name),
            money::text_cell(event.user_name),
            event_amount(event, decimals),
            std::to_string(event.action.recipients),
            outcome,
            event.cursor,
            event.description};
}

HandlerResult get_audit_events_csv(Request& request) {
    TRY(const auto company, payments::read_company(request.database, request.context.coin));
    const cctz::time_zone zone = company.zone();
    const unsigned decimals = request.context.coin.decimals;
    const bool japanese = request.language() == Language::ja;
    money::Table rows{{"time (UTC)", "administrator", "email", "step", "action", "proposed by",
                       "user", "amount", "people", "outcome", "description", "id"}};
    if (japanese) {
        rows[0] = {fmt::format("日時（{}）", company.time_zone),
                   "管理者",
                   "メールアドレス",
                   "内容",
                   "申請者",
                   "対象者",
                   "金額",
                   "人数",
                   "結果",
                   "ID",
                   "原文"};
    }
    payments::AuditQuery query{.text = request.value("find"), .before = request.value("before")};
    for (bool more = true; more;) {
        TRY(const auto events,
            payments::list_audit_events(request.database, AUDIT_EXPORT_PAGE, query));
        for (const payments::AuditEvent& event : events) {
            rows.push_back(japanese ? japanese_audit_row(event, decimals, zone)
                                    : english_audit_row(event, decimals));
            query.before = event.cursor;
        }
        if (rows.size() - 1 > AUDIT_EXPORT_ROWS_MAX) {
            return fail(INVALID_REQUEST, msg::audit_export_too_large({.max = AUDIT_EXPORT_ROWS_MAX}));
        }
        more = std::ssize(events) == AUDIT_EXPORT_PAGE;
    }
    return csv_download(money::write_csv(rows), "audit-log.csv");
}

}  // namespace

void add_audit_routes(std::vector<Route>& out) {
    out.push_back(
        {.method = "GET",
         .path = "/api/audit/events",
         .access = Access::auditor,
         .description = "List the audit log of administrator actions",
         .fields = {AUDIT_SEARCH_FIELD,
                    AUDIT_BEFORE_FIELD,
                    {"limit", "The number of events (default and maximum 500)", false}},
         .response_description =
             "Audit events, newest first, each with the administrator (field 'by'), a description "
             "(field 'deed') and the time (field 'atMs'). The field 'step' is did, proposed, "
             "approved or withdrew. For an action with transactions, the field 'outcome' is their "
             "state on the ledger: sending, done or failed.",
         .handler = get_audit_events});
    out.push_back({.method = "GET",
                   .path = "/api/audit/events.csv",
                   .access = Access::auditor,
                   .description = "Export the audit log of administrator actions",
                   .fields = {AUDIT_SEARCH_FIELD, AUDIT_BEFORE_FIELD},
                   .response_description = "A CSV file in UTF-8 with up to 200,000 events.",
                   .handler = get_audit_events_csv,
                   .content_type = "text/csv"});
    out.push_back({.method = "GET",
                   .path = "/api/audit/rejections",
                   .access = Access::auditor,
                   .description = "List rejected requests, grouped by hour, reason and user",
                   .response_description =
                       "The latest 500 hourly counts of rejected requests, each with the reason "
                       "(field 'what'), the user if known (field 'by'), the minimum number of such "
                       "requests in that hour, and the time of the latest one (field 'atMs').",
                   .handler = get_rejections});
}

}  // namespace otento::api
