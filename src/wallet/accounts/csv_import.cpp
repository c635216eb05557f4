#include <wallet/accounts/csv_import.hpp>

#include <wallet/accounts/employees.hpp>
#include <wallet/approvals/audit_log.hpp>
#include <wallet/users/user_text.hpp>

#include <fmt/format.h>

#include <algorithm>
#include <map>

namespace otento::accounts {
namespace {

constexpr size_t PROBLEMS_IN_MESSAGE_MAX = 20;

Outcome<std::vector<Employee>> read_employees(const table::File& file) {
    const auto records = table::read_records(file, table::Layout::employees);
    if (!records) {
        return fail(INVALID_CSV,
                    msg::nothing_imported({.cause = list_problems({&records.error(), 1})}));
    }
    std::vector<Employee> out;
    std::vector<table::Problem> problems;
    std::map<std::string, const table::Record*> by_email;
    std::map<std::string, const table::Record*> with_department;
    for (const table::Record& record : *records) {
        if (record.is_total) {
            continue;
        }
        Employee employee{.name = record.name,
                          .email = record.email,
                          .department = record.department,
                          .reading = record.reading};
        const auto valid = validate_employee(employee);
        if (!record.problem.empty() || !valid) {
            problems.push_back(
                {record.line, record.problem.empty() ? valid.error().text : record.problem});
            continue;
        }
        const std::string email = users::normalize_email(record.email);
        const table::Record& first = *by_email.emplace(email, &record).first->second;
        if (&first != &record &&
            users::search_form(first.name) != users::search_form(record.name)) {
            problems.push_back({record.line, msg::line_has_other_name({.line = first.line})});
        } else if (const std::string_view department = users::trim_spaces(record.department);
                   !department.empty()) {
            // The department decides the allowance, so the order of the lines must not choose it.
            const table::Record& other = *with_department.emplace(email, &record).first->second;
            if (users::trim_spaces(other.department) != department) {
                problems.push_back(
                    {record.line, msg::line_has_other_department({.line = other.line})});
            }
        }
        out.push_back(std::move(employee));
    }
    if (!problems.empty()) {
        return fail(INVALID_CSV, msg::nothing_imported({.cause = list_problems(problems)}));
    }
    return out;
}

}  // namespace

Message list_problems(std::span<const table::Problem> problems) {
    const size_t listed = std::min(problems.size(), PROBLEMS_IN_MESSAGE_MAX);
    Message out = table::with_line(problems.front());
    for (const auto& [line, text] : problems.subspan(1, listed - 1)) {
        out = msg::and_in_line({.cause = text, .earlier = out, .line = line});
    }
    return listed == problems.size()
               ? out
               : msg::more_lines({.cause = out, .count = problems.size() - listed});
}

Outcome<ImportSummary> import_users(const AdminContext& context, const table::File& file) {
    TRY(const std::vector<Employee> employees, read_employees(file));
    TRY(const auto results, import_employees(context.database, context.signer, employees));
    const ImportSummary out{
        .rows = employees.size(),
        .created = static_cast<uint64_t>(std::ranges::count(results, ImportResult::created)),
        .updated = static_cast<uint64_t>(std::ranges::count(results, ImportResult::updated))};
    TRY_VOID(approvals::record_action(
        context, {.action = {.kind = approvals::IMPORT_ACTION, .recipients = out.rows}}));
    return out;
}

}  // namespace otento::accounts
