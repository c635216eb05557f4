#include <wallet/table/records.hpp>

#include <wallet/money/csv.hpp>
#include <wallet/table/delimited.hpp>
#include <wallet/table/encoding.hpp>
#include <wallet/table/testing/records_text.hpp>

#include <gtest/gtest.h>

namespace otento::table {
namespace {

const money::Table EMPLOYEES{{"name", "amount"}, {"山田 花子", "1,000"}, {"Smith, \"Jo\"", "5"}};

Result<money::Table, Problem> cells_of(std::string_view bytes, char separator = ',') {
    TRY(const std::string text, decode_file(bytes, ""));
    money::Table out;
    TRY_VOID(read_delimited(text, separator, [&](const Row& row) {
        out.emplace_back(row.field_count);
        for (const Cell& cell : row.cells) {
            out.back()[cell.column] = cell.text;
        }
        return true;
    }));
    return out;
}

std::string employee_named(const std::string& name, const std::string& encoding = "") {
    return records_text({"name,email\r\n" + name + ",a@x\r\n", encoding}, Layout::employees);
}

TEST(Csv, reads_all_encodings_and_separators) {
    const std::string text = "name,amount\r\n山田 花子,\"1,000\"\r\n\"Smith, \"\"Jo\"\"\",5\r\n";
    EXPECT_EQ(*cells_of(text), EMPLOYEES);
    EXPECT_EQ(*cells_of("\xef\xbb\xbf" + text), EMPLOYEES);
    EXPECT_EQ(*cells_of("name;amount\n山田 花子;1,000\n\"Smith, \"\"Jo\"\"\";5", ';'), EMPLOYEES);
    EXPECT_EQ(*cells_of("name\tamount\n山田 花子\t1,000\n\n\"Smith, \"\"Jo\"\"\"\t5\n", '\t'),
              EMPLOYEES);
    EXPECT_EQ(*cells_of("name,amount\r\n\x8e\x52\x93\x63 \x89\xd4\x8e\x71,\"1,000\"\r\n"
                        "\"Smith, \"\"Jo\"\"\",5\r\n"),
              EMPLOYEES)
        << "Shift_JIS";
    std::string wide = "\xff\xfe";
    for (const char c : std::string_view("a,b\r\nc,d\r\n")) {
        wide.append({c, '\0'});
    }
    EXPECT_EQ(*cells_of(wide), (money::Table{{"a", "b"}, {"c", "d"}}));
    EXPECT_EQ(*cells_of(money::write_csv(EMPLOYEES)), EMPLOYEES);
}

TEST(Csv, keeps_empty_cells_and_names_the_line_of_an_error) {
    EXPECT_EQ(*cells_of("a,,c\n,\nd,"), (money::Table{{"a", "", "c"}, {"d", ""}}));
    EXPECT_TRUE(cells_of("")->empty());
    EXPECT_EQ(with_line(cells_of("a,b\n\"c,d\n").error()),
              "line 2: a quotation mark is never closed");
    EXPECT_EQ(with_line(cells_of("a\n\"b\"c\n").error()),
              "line 2: unexpected text after a closing quotation mark");
}

TEST(Csv, tells_windows_1252_from_shift_jis) {
    // The first three are also valid Shift_JIS, and the Japanese ones are also valid Windows-1252.
    EXPECT_EQ(employee_named("Ren\351e"), "2 a@x Renée");
    EXPECT_EQ(employee_named("\311lodie O\222Brien"), "2 a@x Élodie O’Brien");
    EXPECT_EQ(employee_named("M\334LLER"), "2 a@x MÜLLER");
    EXPECT_EQ(employee_named("Ren\351e C\364t\351"), "2 a@x Renée Côté");
    EXPECT_EQ(employee_named("\x8e\x52\x93\x63"), "2 a@x 山田");
    EXPECT_EQ(employee_named("\x83\x5c\x83\x6a\x83\x41"), "2 a@x ソニア");
}

TEST(Csv, rejects_an_unclear_encoding_unless_it_is_named) {
    // 林 in Shift_JIS or —Ñ in Windows-1252; Russian; Korean; Mac Roman; damaged UTF-8.
    for (const char* name :
         {"\x97\xd1", "\xc8\xe2\xe0\xed", "\xb1\xe8\xb9\xce\xbc\xf6", "Ren\216e", "Zoé Zo\351"}) {
        EXPECT_TRUE(employee_named(name).starts_with("! line 2: the text is not UTF-8"))
            << employee_named(name);
    }
    EXPECT_EQ(employee_named("\x97\xd1", "shift_jis"), "2 a@x 林");
    EXPECT_EQ(employee_named("林", "windows-1252"), "2 a@x 林") << "UTF-8 always wins";
    EXPECT_TRUE(employee_named("Jo", "koi8").starts_with("! the encoding must be"));
}

TEST(Csv, accepts_any_spelling_of_the_headings) {
    for (const std::string header :
         {"EMAIL,AMOUNT", " E-mail , Amount (SUN)", "Email Address,Salary", "ＥＭＡＩＬ,金　額",
          "メールアドレス（会社）,支給額", "e_mail*,\"Net\u00a0pay\"", "ﾒｰﾙｱﾄﾞﾚｽ,ポイント"}) {
        EXPECT_EQ(records_text({header + "\na@x,5"}), "2 a@x 5") << header;
    }
    EXPECT_EQ(records_text({"姓,名,メール\n山田,花子,a@x"}, Layout::employees), "2 a@x 山田 花子");
    EXPECT_EQ(records_text({"salary,amount,email\n9,5,a@x"}), "2 a@x 5");
    EXPECT_TRUE(
        records_text({"email,金額（千円）\na@x,5"}).starts_with("! the file needs a header"));
    EXPECT_TRUE(records_text({"\nemail,Amount,amount\na@x,1,2"})
                    .starts_with("! line 2: the columns \"Amount\" and \"amount\""));
}

TEST(Csv, skips_titles_and_empty_rows_and_counts_true_lines) {
    EXPECT_EQ(
        records_text({"sep=;\rWages, May, final\r\remail;note;amount\ra@x;\"two\rlines\";1,5\r"
                      ";;\r \u3000\remail;note;amount\r b@x\u00a0;; 2\r合計;;3,5"}),
        "5 a@x 1,5|10 b@x 2|11 total 3,5");
}

TEST(Csv, reports_an_amount_that_the_separator_has_split) {
    for (const char* text : {"email,amount\na@x,1,200", "email,amount,\na@x,1,200",
                             "email,amount,note\na@x,1,200,", "amount,email\n1,200,a@x"}) {
        EXPECT_TRUE(records_text({text}).starts_with("2 ! the line has more cells")) << text;
    }
    EXPECT_EQ(records_text({"email,amount,id\na@x,1,200\nb@x,2,,,"}), "2 a@x 1|3 b@x 2");
}

TEST(Csv, rejects_what_exceeds_the_limits) {
    EXPECT_TRUE(records_text({std::string(FILE_BYTES_MAX + 1, 'a')})
                    .starts_with("! the file is larger than 8 MiB"));
    std::string rows = "email,amount\n";
    for (size_t i = 0; i <= ROWS_MAX; ++i) {
        rows += "a\n";
    }
    EXPECT_TRUE(records_text({rows}).starts_with("! line 200002: the file has more than"));
    EXPECT_EQ(employee_named(std::string(CELL_BYTES_MAX + 1, 'a')),
              "2 ! the cell in the column \"name\" is longer than 1000 bytes");
}

}  // namespace
}  // namespace otento::table
