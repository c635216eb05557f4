// The request fields and responses that the routes for files, payrolls and the audit log share.
#pragma once

#include <wallet/api/routes.hpp>
#include <wallet/table/records.hpp>

namespace otento::api {

/// Returns `others` followed by the request fields that carry a file.
[[nodiscard]] std::vector<Field> with_file_fields(std::vector<Field> others);

/// Returns the file in the fields of with_file_fields(). Its bytes are kept in `buffer`.
[[nodiscard]] Outcome<table::File> read_file_fields(const Request& request,
                                                              std::string& buffer);

/// Returns the number in a request field, or `fallback` if the client did not send the field.
[[nodiscard]] Outcome<int64_t> read_count_field(const Request& request,
                                                          std::string_view name, int64_t fallback,
                                                          int64_t max);

/// Returns a response that makes the browser save a CSV file. `file_name` must be plain ASCII.
[[nodiscard]] net::HttpResponse csv_download(std::string body, std::string_view file_name);

/// Creates the first payments of a confirmed payroll, and leaves the rest to the background job.
void start_payroll_job(Request& request);
/// Responds with the current summary of a payroll batch.
[[nodiscard]] HandlerResult respond_with_payroll(Request& request, std::string_view name);

/// The background job that pays the queued lines of confirmed payrolls.
[[nodiscard]] Outcome<bool> run_payroll_job(Context& context, sql::Database& database);

/// The background job that revokes the mint allowance that a finished payroll has left unused.
[[nodiscard]] Outcome<bool> revoke_unused_mint_allowance(Context& context,
                                                                   sql::Database& database);

/// Appends the routes of payroll_handlers.cpp to the route table.
void add_payroll_routes(std::vector<Route>& out);

}  // namespace otento::api
