// Handlers that take a CSV file from an administrator: user import and payroll.
#include <wallet/api/routes.hpp>

#include <wallet/money/amount.hpp>
#include <wallet/payments/csv_import.hpp>

namespace otento::api {
namespace {

HandlerResult post_user_import(Request& request) {
    TRY(const uint64_t rows,
        payments::import_users(request.admin_context(), request.value("table")));
    jsonrpc::Writer out;
    return json(out.begin_object().key("people").number(rows).end_object().take());
}

HandlerResult post_payroll(Request& request) {
    TRY(const auto summary, payments::run_payroll(request.admin_context(), request.value("table"),
                                                  request.value("message")));
    jsonrpc::Writer out;
    out.begin_object();
    out.key("people").number(summary.recipients);
    out.key("total").string(money::format_amount(summary.total, request.context.coin.decimals));
    out.key("again").boolean(summary.repeated);
    return json(out.end_object().take());
}

}  // namespace

void add_csv_routes(std::vector<Route>& out) {
    out.push_back({.method = "POST",
                   .path = "/api/admin/import",
                   .access = Access::admin,
                   .description = "Import users from a CSV file",
                   .fields = {{"table", "CSV text with the columns name and email"}},
                   .response_description =
                       "An object whose field 'people' is the number of users in the CSV file.",
                   .handler = post_user_import});
    out.push_back(
        {.method = "POST",
         .path = "/api/admin/payroll",
         .access = Access::admin,
         .description = "Run a payroll: mint coins for each row of a CSV file",
         .fields = {{"table", "CSV text with the columns email and amount"},
                    {"message",
                     "A message that every recipient of the payroll sees with their payment",
                     false}},
         .response_description =
             "The number of recipients (field 'people'), the total amount, and whether the payroll "
             "file had already been paid (field 'again'). The request needs an Idempotency-Key "
             "header.",
         .handler = post_payroll});
}

}  // namespace otento::api
