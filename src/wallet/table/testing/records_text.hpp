// Shows the result of reading a file as one string, so that a test can compare it at a glance.
#pragma once

#include <wallet/table/records.hpp>

namespace otento::table {

/// Returns "LINE EMAIL VALUE" for each record, separated by "|". A record with a problem shows as
/// "LINE ! PROBLEM", and a rejected file as "! PROBLEM".
inline std::string records_text(const File& file, Layout layout = Layout::payroll) {
    const auto records = read_records(file, layout);
    if (!records) {
        return "! " + with_line(records.error()).english();
    }
    std::string out;
    for (const Record& one : *records) {
        out += (out.empty() ? "" : "|") + std::to_string(one.line) + " ";
        out += !one.problem.empty() ? "! " + one.problem.english()
               : one.is_total       ? "total " + one.amount
                                    : one.email + " " + one.name + one.amount;
    }
    return out;
}

}  // namespace otento::table
