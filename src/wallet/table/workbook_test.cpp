// The workbooks in tests/data/tables come from other programs; their README describes each.
#include <wallet/table/workbook.hpp>

#include <common/base/testing/data_paths.hpp>
#include <common/text/text_file.hpp>
#include <wallet/table/cell_value.hpp>
#include <wallet/table/testing/records_text.hpp>

#include <gtest/gtest.h>

namespace otento::table {
namespace {

std::string workbook_bytes(const std::string& name) {
    return *text::read_file_bytes(test_data_path("tables/" + name + ".xlsx"));
}

std::string workbook_text(const std::string& name, const std::string& sheet = "") {
    return records_text({workbook_bytes(name), "", sheet});
}

constexpr std::string_view WAGES =
    "4 jo@example.com 1234.56|6 hanako@example.com 0.3|7 kim@example.com 1,000|8 ";

TEST(Workbook, reads_strings_numbers_and_saved_formula_results) {
    EXPECT_EQ(workbook_text("libreoffice"), std::string(WAGES) + "lee@example.com 110");
    EXPECT_EQ(records_text({workbook_bytes("libreoffice")}, Layout::employees),
              "4 jo@example.com Jo Côté|6 hanako@example.com 山田 花子|7 kim@example.com Kim|8 "
              "lee@example.com Lee");
}

TEST(Workbook, reports_a_formula_that_was_never_calculated) {
    for (const char* name : {"openpyxl", "xlsxwriter-inline"}) {
        EXPECT_TRUE(workbook_text(name).starts_with(
            std::string(WAGES) + "! the cell in the column \"Amount\" has a formula without"))
            << workbook_text(name);
    }
}

TEST(Workbook, leaves_out_phonetic_guides_and_accepts_prefixes_and_missing_references) {
    EXPECT_EQ(records_text({workbook_bytes("phonetic")}, Layout::employees), "2 a@x 山田 花子");
    EXPECT_EQ(workbook_text("phonetic"), "2 a@x 1.2340");
}

TEST(Workbook, reports_cells_and_rows_that_are_not_what_they_seem) {
    const std::string cell = " ! the cell in the column \"amount\" ";
    const std::string date = cell + "is a date, a time or a percentage; format it as a number|";
    EXPECT_EQ(workbook_text("misleading"),
              "2" + date + "3" + date + "4" + cell + "shows a formula error; correct the formula|" +
                  "5 ! the row is hidden or filtered out; show it or delete it|6 e@x 5");
}

TEST(Workbook, needs_a_choice_between_two_visible_sheets) {
    EXPECT_TRUE(workbook_text("two-sheets").starts_with("! the sheets \"April\" and \"May\" both"));
    EXPECT_EQ(workbook_text("two-sheets", "May"), "2 a@x 2");
    EXPECT_TRUE(workbook_text("two-sheets", "June").starts_with("! the workbook has no visible"));
}

TEST(Workbook, rejects_damaged_oversized_and_foreign_files) {
    EXPECT_TRUE(workbook_text("entities").starts_with("! the workbook cannot be read"));
    EXPECT_TRUE(workbook_text("oversized").starts_with("! the workbook unpacks to more than"));
    EXPECT_TRUE(records_text({workbook_bytes("openpyxl").substr(0, 2'000)})
                    .starts_with("! the workbook cannot be read"));
    EXPECT_TRUE(records_text({"\xd0\xcf\x11\xe0\xa1\xb1"}).starts_with("! the file is an .xls"));
}

TEST(Workbook, rounds_numbers_as_a_spreadsheet_does) {
    EXPECT_EQ(number_cell("1234.5599999999999").text, "1234.56");
    EXPECT_EQ(number_cell("7.0000000000000007E-2").text, "0.07");
    EXPECT_EQ(number_cell("99.999999999999986").text, "100");
    EXPECT_EQ(number_cell("1E+3").text, "1000");
    EXPECT_EQ(number_cell("-0").text, "0");
    for (const char* stored : {"1E+15", "NaN", "1,5", ""}) {
        EXPECT_EQ(number_cell(stored).type, Cell::Type::unusable) << stored;
    }
    EXPECT_EQ(unescape_cell_text("a_x000D_b_x005F_x000D__x00"), "a\rb_x000D__x00");
}

}  // namespace
}  // namespace otento::table
