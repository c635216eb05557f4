// Handlers for auditors: the audit log and rejected requests.
#include <wallet/endpoints/handlers.hpp>

#include <wallet/approvals/audit_log.hpp>
#include <wallet/money/amount.hpp>
#include <wallet/users/company.hpp>

namespace otento::endpoints {
namespace {

constexpr int64_t AUDIT_ROWS_MAX = 500;
constexpr int64_t AUDIT_EXPORT_PAGE = 5'000;
constexpr size_t AUDIT_EXPORT_ROWS_MAX = 200'000;

struct ListedRejection : users::Rejection {};
void describe(Output& out, const ListedRejection& rejection) {
    out.type("Rejection", "The rejected requests of one hour, reason and user");
    out.field("what", rejection.description).field("by", rejection.user_name, "Empty if unknown");
    out.field("count", rejection.count, "At least this many");
    out.field("atMs", rejection.last_ms, "The time of the latest one");
}

Outcome<std::vector<ListedRejection>> get_rejections(Request& request) {
    TRY(auto rejections, users::list_rejections(request.database, AUDIT_ROWS_MAX));
    return api::views_of<ListedRejection>(std::move(rejections));
}

/// Returns the amount of an event, or nothing if its action has none.
std::optional<uint256> event_amount(const approvals::Action& action) {
    const bool may_be_zero =
        action.kind == approvals::LIMIT_ACTION || action.kind == to_string(payments::Kind::grant);
    return action.amount.is_zero() && !may_be_zero ? std::nullopt : std::optional(action.amount);
}

struct ListedEvent : approvals::AuditEvent {};
void describe(Output& out, const ListedEvent& event) {
    out.type("AuditEvent").field("id", event.cursor).field("by", event.admin_name);
    out.field("byEmail", event.admin_email).field("deed", event.description, "The description");
    out.field("atMs", event.at_ms).field("action", event.action.kind);
    out.field("step", api::OneOf{event.step, "|did|proposed|approved|withdrew"});
    out.field("proposedBy", event.proposer_name).field("to", event.user_name);
    out.field("toEmail", event.user_email);
    out.field("amount", api::BlankAmount{event_amount(event.action)});
    out.field("people", event.action.recipients).field("note", event.action.note);
    out.field("outcome", api::OneOf{event.outcome, "|sending|done|failed"},
              "The state of its transactions on the ledger");
    out.field("transactions", event.operations).field("failed", event.unconfirmed.failed);
    out.field("failure", event.unconfirmed.failure);
}

struct EventSearch : Input {
    approvals::AuditQuery query{
        .text = optional("find", "Text to search for in names, email addresses and descriptions"),
        .before = optional("before", "List the events before the one with this 'id'")};
};
struct EventPage : EventSearch {
    std::optional<uint64_t> limit = number("limit", "500 by default", 0, AUDIT_ROWS_MAX);
};

Outcome<std::vector<ListedEvent>> get_audit_events(Request& request, const EventPage& in) {
    const auto limit = static_cast<int64_t>(in.limit.value_or(AUDIT_ROWS_MAX));
    TRY(auto events, approvals::list_audit_events(request.database, limit, in.query));
    return api::views_of<ListedEvent>(std::move(events));
}

/// Returns a row for programs, or else a translated one. That ends with the English description,
/// which is the record that counts.
std::vector<std::string> audit_row(const approvals::AuditEvent& event, const Request& request,
                                   const cctz::time_zone& zone) {
    const auto sum = event_amount(event.action);
    const std::string amount = sum ? money::format_amount(*sum, request.context.coin.decimals) : "";
    const std::string people = std::to_string(event.action.recipients);
    const std::string admin = money::text_cell(event.admin_name);
    const std::string proposer = money::text_cell(event.proposer_name);
    const std::string user = money::text_cell(event.user_name);
    const Language language = request.language();
    if (language == Language{}) {
        return {users::format_time("%Y-%m-%d %H:%M:%S", event.at_ms, cctz::utc_time_zone()),
                admin,
                event.admin_email,
                event.step,
                event.action.kind,
                proposer,
                user,
                amount,
                people,
                event.outcome,
                event.description.english(),
                event.cursor};
    }
    return {users::format_time(msg::export_time_format().in(language), event.at_ms, zone),
            admin,
            event.admin_email,
            event.description.in(language),
            proposer,
            user,
            amount,
            people,
            label("result", event.outcome).in(language),
            event.cursor,
            event.description.english()};
}

Outcome<net::HttpResponse> get_audit_events_csv(Request& request, const EventSearch& in) {
    TRY(const auto company, users::read_company(request.database));
    const cctz::time_zone zone = company.zone();
    money::Table rows{money::headings(
        request.language() == Language{}
            ? "time (UTC),administrator,email,step,action,proposed by,user,amount,people,outcome,"
              "description,id"
            : msg::audit_headings({.zone = company.time_zone}).in(request.language()))};
    approvals::AuditQuery query = in.query;
    for (bool more = true; more;) {
        TRY(const auto events,
            approvals::list_audit_events(request.database, AUDIT_EXPORT_PAGE, query));
        for (const approvals::AuditEvent& event : events) {
            rows.push_back(audit_row(event, request, zone));
            query.before = event.cursor;
        }
        if (rows.size() - 1 > AUDIT_EXPORT_ROWS_MAX) {
            return fail(INVALID_REQUEST,
                        msg::audit_export_too_large({.max = AUDIT_EXPORT_ROWS_MAX}));
        }
        more = std::ssize(events) == AUDIT_EXPORT_PAGE;
    }
    return api::csv_download(rows, "audit-log.csv");
}

}  // namespace

void add_audit_routes(api::Routes& routes) {
    routes.get("/api/audit/events", Access::auditor, "auditEvents", get_audit_events,
               "List the audit log of administrator actions, newest first",
               {.alias = {"/api/audit/deeds", "deeds"}});
    routes.get("/api/audit/events.csv", Access::auditor, "exportAuditEvents", get_audit_events_csv,
               "Export up to 200,000 events of the audit log", {.content_type = "text/csv"});
    routes.get("/api/audit/rejections", Access::auditor, "rejections", get_rejections,
               "List the latest 500 hourly counts of rejected requests",
               {.alias = {"/api/audit/refusals", "refusals"}});
}

}  // namespace otento::endpoints
