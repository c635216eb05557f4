// Recognizes column headings in English and Japanese, however they are spelled.
#pragma once

#include <optional>
#include <string>
#include <string_view>

namespace otento::table {

/// The meaning of a column.
enum class Column {
    email,
    amount,
    name,
    given_name,
    family_name,
    department,
    reading,
    given_reading,
    family_reading
};

/// A recognized heading.
struct Heading {
    Column column = Column::email;
    /// True for a usual heading such as "Amount", which takes precedence over a synonym such as
    /// "Salary" in the same row.
    bool is_usual = false;
};

/// Returns the meaning of a heading. Ignores case, character width, spaces, punctuation and a
/// remark in parentheses, as in "E-Mail (work)".
[[nodiscard]] std::optional<Heading> recognize_heading(std::string_view text);

/// Returns true if the text labels a row of totals, such as "Total" or "合計".
[[nodiscard]] bool is_total_label(std::string_view text);

/// Removes every kind of space and invisible character from both ends of UTF-8 text.
[[nodiscard]] std::string_view trim_cell(std::string_view text);

}  // namespace otento::table
