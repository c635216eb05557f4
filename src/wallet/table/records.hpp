// Reads a list of employees or a payroll from a file as a spreadsheet saved it.
#pragma once

#include <wallet/table/row.hpp>

#include <string_view>

namespace otento::table {

/// An uploaded file, with the choices that resolve an ambiguous one.
struct File {
    std::string_view bytes{};  ///< The content of a CSV file or an .xlsx workbook.
    std::string encoding{};    ///< "shift_jis" or "windows-1252". If empty, it is detected.
    std::string sheet{};  ///< The sheet to read. If empty, only one sheet may have the columns.
};

/// The columns that a file must have: name and email, or email and amount.
enum class Layout { employees, payroll };

/// One data row. Its texts have no spaces at either end.
struct Record {
    size_t line = 0;
    std::string email{};
    std::string name{};        ///< The employee's name. It is empty in a payroll.
    std::string department{};  ///< Empty unless a list of employees has this column.
    std::string reading{};     ///< The reading of the name, if a list of employees has it.
    std::string amount{};      ///< The amount, for money::parse_amount(). Only a payroll has it.
    bool is_total = false;     ///< True for a row such as "Total", which names no person.
    Message problem{};         ///< The reason why the row cannot be used, or an empty string.
};

/// Returns the data rows below the header row. Skips title rows, empty rows, repeated header rows
/// and unknown columns. Fails if the file as a whole is unreadable, ambiguous or over a limit.
[[nodiscard]] Result<std::vector<Record>, Problem> read_records(const File& file, Layout layout);

}  // namespace otento::table
