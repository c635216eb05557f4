#include <wallet/money/csv.hpp>

#include <gtest/gtest.h>

namespace otento::money {
namespace {

const Table EMPLOYEES{{"name", "amount"}, {"山田 花子", "1,000"}, {"Smith, \"Jo\"", "5"}};

TEST(Csv, reads_all_encodings_and_separators) {
    const std::string text = "name,amount\r\n山田 花子,\"1,000\"\r\n\"Smith, \"\"Jo\"\"\",5\r\n";
    EXPECT_EQ(*read_csv(text), EMPLOYEES);
    EXPECT_EQ(*read_csv("\xef\xbb\xbf" + text), EMPLOYEES);
    EXPECT_EQ(*read_csv("name;amount\n山田 花子;1,000\n\"Smith, \"\"Jo\"\"\";5"), EMPLOYEES);
    EXPECT_EQ(*read_csv("name\tamount\n山田 花子\t1,000\n\n\"Smith, \"\"Jo\"\"\"\t5\n"), EMPLOYEES);
    EXPECT_EQ(*read_csv("name,amount\r\n\x8e\x52\x93\x63 \x89\xd4\x8e\x71,\"1,000\"\r\n"
                        "\"Smith, \"\"Jo\"\"\",5\r\n"),
              EMPLOYEES)
        << "Shift_JIS";
    std::string wide = "\xff\xfe";
    for (const char c : std::string_view("a,b\r\nc,d\r\n")) {
        wide.append({c, '\0'});
    }
    EXPECT_EQ(*read_csv(wide), (Table{{"a", "b"}, {"c", "d"}}));
}

TEST(Csv, keeps_empty_cells_and_names_the_line_of_an_error) {
    EXPECT_EQ(*read_csv("a,,c\n,\n"), (Table{{"a", "", "c"}, {"", ""}}));
    EXPECT_TRUE(read_csv("")->empty());
    EXPECT_EQ(read_csv("a,b\n\"c,d\n").error(), "CSV line 2: a quotation mark is never closed");
    EXPECT_EQ(read_csv("a\n\"b\"c\n").error(),
              "CSV line 2: unexpected text after a closing quotation mark");
}

TEST(Csv, escapes_formulas) {
    EXPECT_EQ(write_csv({{"=1+1", "@x", "-5", "a\"b", "x,y", "12.50"}}),
              "\xef\xbb\xbf'=1+1,'@x,'-5,\"a\"\"b\",\"x,y\",12.50\r\n");
    EXPECT_EQ(*read_csv(write_csv(EMPLOYEES)), EMPLOYEES);
}

}  // namespace
}  // namespace otento::money
