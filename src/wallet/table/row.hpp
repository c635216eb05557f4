// The rows and cells that the CSV and workbook readers produce, and the limits of both readers.
#pragma once

#include <common/base/result.hpp>
#include <wallet/messages/ids.hpp>

#include <functional>
#include <string>
#include <vector>

namespace otento::table {

/// The maximum size of an uploaded file.
inline constexpr size_t FILE_BYTES_MAX = size_t{8} << 20;
/// The maximum number of data rows in a file.
inline constexpr size_t ROWS_MAX = 200'000;
/// The maximum number of cells in a row, which is also Excel's limit.
inline constexpr size_t COLUMNS_MAX = 16'384;
/// The maximum length of a cell that the wallet uses. Other columns may hold longer text.
inline constexpr size_t CELL_BYTES_MAX = 1'000;

/// A reason why a file, or one of its lines, cannot be used.
struct Problem {
    /// The line of a text file or the row of a sheet, counted from 1 as an editor or spreadsheet
    /// shows it. It is 0 if the problem concerns the whole file.
    size_t line = 0;
    Message text{};  ///< The cause and the remedy, without the line number.
};

/// Returns the problem as a message such as "line 3: the amount is missing".
[[nodiscard]] inline Message with_line(const Problem& problem) {
    return problem.line == 0 ? problem.text
                             : msg::in_line({.cause = problem.text, .line = problem.line});
}

/// One cell that is not empty.
struct Cell {
    /// `number` is a decimal with a point and no thousands separators. `unusable` is a value that
    /// must not be read as text or as an amount, such as a date or a formula error.
    enum class Type { text, number, unusable };

    size_t column = 0;  ///< The zero-based index of the cell's column.
    Type type = Type::text;
    std::string
        text{};  ///< The value in UTF-8 or, for an unusable cell, Message::stored() of the reason.
};

/// One row of a file.
struct Row {
    size_t line = 0;            ///< The line on which the row starts, counted from 1.
    std::vector<Cell> cells{};  ///< The cells that are not empty, from left to right.
    /// The number of fields in a CSV row, including empty ones. It is 0 for a row of a workbook.
    size_t field_count = 0;
    bool hidden = false;  ///< True if the spreadsheet hides the row, for example by a filter.
};

/// Receives each row that is not empty, and returns false to stop the reader.
using RowSink = std::function<bool(const Row& row)>;

}  // namespace otento::table
