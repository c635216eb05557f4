#include <wallet/money/csv.hpp>

#include <gtest/gtest.h>

namespace otento::money {
namespace {

TEST(CsvOut, escapes_formulas) {
    EXPECT_EQ(write_csv({{"=1+1", "@x", "-5", "a\"b", "x,y", "12.50"}}),
              "\xef\xbb\xbf'=1+1,'@x,'-5,\"a\"\"b\",\"x,y\",12.50\r\n");
    EXPECT_EQ(write_csv({{"＝1", "＋1", "－1", "＠x", "あ"}}),
              "\xef\xbb\xbf'＝1,'＋1,'－1,'＠x,あ\r\n");
}

TEST(CsvOut, keeps_user_text_that_a_spreadsheet_would_convert) {
    for (const std::string text :
         {"007", "1/2", "3-4", "9:30", "1e5", "1.50", "50%", "1234567890123456"}) {
        EXPECT_EQ(text_cell(text), "'" + text);
    }
    for (const std::string text : {"", "0", "42", "3 coffees", "E", "ありがとう"}) {
        EXPECT_EQ(text_cell(text), text);
    }
    EXPECT_EQ(write_csv({{text_cell("-5")}}), "\xef\xbb\xbf'-5\r\n");
}

}  // namespace
}  // namespace otento::money
