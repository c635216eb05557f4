// Handlers for auditors: reconciliation, the audit log and rejected requests.
#include <wallet/api/routes.hpp>

#include <wallet/money/amount.hpp>
#include <wallet/payments/audit_log.hpp>
#include <wallet/payments/reconciliation.hpp>

namespace otento::api {
namespace {

constexpr int64_t AUDIT_ROWS_MAX = 500;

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

HandlerResult get_audit_events(Request& request) {
    TRY(const auto events, payments::list_audit_events(request.database, AUDIT_ROWS_MAX));
    jsonrpc::Writer out;
    out.begin_array();
    for (const payments::AuditEvent& event : events) {
        out.begin_object();
        out.key("by").string(event.admin_name);
        out.key("deed").string(event.description);
        out.key("atMs").number(event.at_ms);
        out.end_object();
    }
    return json(out.end_array().take());
}

}  // namespace

void add_audit_routes(std::vector<Route>& out) {
    out.push_back(
        {.method = "GET",
         .path = "/api/audit/events",
         .access = Access::auditor,
         .description = "List the audit log of administrator actions",
         .response_description =
             "The latest 500 audit events, newest first, each with the administrator (field 'by'), "
             "a description of the action (field 'deed') and the time (field 'atMs').",
         .handler = get_audit_events});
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
