#include <wallet/money/csv.hpp>

#include <gtest/gtest.h>

namespace otento::money {
namespace {

const Table PEOPLE{{"name", "amount"}, {"山田 花子", "1,000"}, {"Smith, \"Jo\"", "5"}};

TEST(Csv, is_the_same_however_a_spreadsheet_saves_it) {
    const std::string text = "name,amount\r\n山田 花子,\"1,000\"\r\n\"Smith, \"\"Jo\"\"\",5\r\n";
    EXPECT_EQ(*read_csv(text), PEOPLE);
    EXPECT_EQ(*read_csv("\xef\xbb\xbf" + text), PEOPLE);
    EXPECT_EQ(*read_csv("name;amount\n山田 花子;1,000\n\"Smith, \"\"Jo\"\"\";5"), PEOPLE);
    EXPECT_EQ(*read_csv("name\tamount\n山田 花子\t1,000\n\n\"Smith, \"\"Jo\"\"\"\t5\n"), PEOPLE);
    EXPECT_EQ(*read_csv("name,amount\r\n\x8e\x52\x93\x63 \x89\xd4\x8e\x71,\"1,000\"\r\n"
                        "\"Smith, \"\"Jo\"\"\",5\r\n"),
              PEOPLE)
        << "Shift_JIS";
    std::string wide = "\xff\xfe";
    for (const char c : std::string_view("a,b\r\nc,d\r\n")) {
        wide.append({c, '\0'});
    }
    EXPECT_EQ(*read_csv(wide), (Table{{"a", "b"}, {"c", "d"}}));
}

TEST(Csv, keeps_empty_cells_and_names_the_line_of_a_fault) {
    EXPECT_EQ(*read_csv("a,,c\n,\n"), (Table{{"a", "", "c"}, {"", ""}}));
    EXPECT_TRUE(read_csv("")->empty());
    EXPECT_EQ(read_csv("a,b\n\"c,d\n").error(), "line 2: a quotation mark is never closed");
    EXPECT_EQ(read_csv("a\n\"b\"c\n").error(), "line 2: text behind a closing quotation mark");
}

TEST(Csv, stays_text_in_a_spreadsheet) {
    EXPECT_EQ(write_csv({{"=1+1", "@x", "-5", "a\"b", "x,y", "12.50"}}),
              "\xef\xbb\xbf'=1+1,'@x,'-5,\"a\"\"b\",\"x,y\",12.50\r\n");
    EXPECT_EQ(*read_csv(write_csv(PEOPLE)), PEOPLE);
}

}  // namespace
}  // namespace otento::money
