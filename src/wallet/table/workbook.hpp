// Reads the cells of an .xlsx workbook (SpreadsheetML, ECMA-376 part 1, section 18).
#pragma once

#include <wallet/table/package.hpp>

namespace otento::table {

/// An open workbook. It borrows the file's bytes, and only one thread may use it.
class Workbook {
  public:
    /// A worksheet that the spreadsheet shows.
    struct Sheet {
        std::string name{};
        std::string path{};  ///< The path of the sheet's part in the package.
    };

    /// Reads the list of sheets, the shared strings and the number formats.
    [[nodiscard]] static Result<Workbook, Problem> open(std::string_view bytes);

    /// Passes each row of a sheet to `sink`. A formula yields the result that the spreadsheet saved
    /// with it. Phonetic guides (furigana) are not part of a cell's text.
    [[nodiscard]] Result<void, Problem> read_sheet(const Sheet& sheet, const RowSink& sink);

    /// Returns the worksheets in the order of their tabs, without the hidden ones.
    [[nodiscard]] const std::vector<Sheet>& sheets() const noexcept { return sheets_; }

  private:
    class SheetReader;

    explicit Workbook(Package package) : package_(std::move(package)) {}
    Result<void, Problem> read_strings(const std::string& path);
    Result<void, Problem> read_styles(const std::string& path);

    Package package_;
    std::vector<Sheet> sheets_;
    std::vector<std::string> strings_;
    std::vector<bool> is_date_style_;  ///< For each cell style, whether it shows a date or percent.
    /// True if the program that wrote the file asks the spreadsheet to calculate all formulas.
    bool needs_calculation_ = false;
};

}  // namespace otento::table
