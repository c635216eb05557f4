// Reads the files that administrators upload, and handles the import of users.
#include <wallet/api/uploads.hpp>

#include <common/base/base64.hpp>
#include <wallet/payments/csv_import.hpp>

#include <fmt/format.h>

#include <charconv>

namespace otento::api {
namespace {

HandlerResult post_user_import(Request& request) {
    std::string buffer;
    TRY(const table::File file, read_file_fields(request, buffer));
    TRY(const auto summary, payments::import_users(request.admin_context(), file));
    jsonrpc::Writer out;
    out.begin_object();
    out.key("people").number(summary.rows);
    out.key("created").number(summary.created);
    out.key("updated").number(summary.updated);
    return json(out.end_object().take());
}

}  // namespace

std::vector<Field> with_file_fields(std::vector<Field> others) {
    others.insert(
        others.end(),
        {{"table", "The file as CSV text. Send either this field or 'file'.", false},
         {"file", "The bytes of a CSV file or .xlsx workbook of up to 8 MiB, in base64", false},
         {"encoding",
          "shift_jis or windows-1252, for a CSV file whose encoding the wallet cannot detect",
          false},
         {"sheet", "The name of the sheet to read, if several have the required columns", false}});
    return others;
}

Outcome<table::File> read_file_fields(const Request& request, std::string& buffer) {
    const bool has_text = request.values.contains("table");
    if (has_text == request.values.contains("file")) {
        return fail(INVALID_REQUEST, msg::table_or_file_required());
    }
    if (has_text) {
        buffer = request.value("table");
    } else if (const auto bytes = from_base64(request.value("file"))) {
        buffer.assign(bytes->begin(), bytes->end());
    } else {
        return fail(INVALID_REQUEST, msg::file_not_base64());
    }
    return table::File{
        .bytes = buffer, .encoding = request.value("encoding"), .sheet = request.value("sheet")};
}

Outcome<int64_t> read_count_field(const Request& request, std::string_view name,
                                            int64_t fallback, int64_t max) {
    const std::string text = request.value(name);
    int64_t out = fallback;
    const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), out);
    if (!text.empty() &&
        (error != std::errc() || end != text.data() + text.size() || out < 0 || out > max)) {
        return fail(INVALID_REQUEST, fmt::format("the field '{}' must be a whole number from 0 to {}", name, max));
    }
    return out;
}

net::HttpResponse csv_download(std::string body, std::string_view file_name) {
    return {.content_type = "text/csv; charset=utf-8",
            .body = std::move(body),
            .headers = {
                {"Cache-Control", "no-store"},
                {"Content-Disposition", fmt::format("attachment; filename=\"{}\"", file_name)}}};
}

void add_csv_routes(std::vector<Route>& out) {
    out.push_back({.method = "POST",
                   .path = "/api/admin/import",
                   .access = Access::admin,
                   .description =
                       "Import users from a file with the columns name and email, and optionally "
                       "department and reading",
                   .fields = with_file_fields({}),
                   .response_description =
                       "The number of rows in the file (field 'people'), and how many of them "
                       "created an account (field 'created') or changed one (field 'updated').",
                   .handler = post_user_import});
    add_payroll_routes(out);
}

}  // namespace otento::api
