#include <common/base/printable.hpp>

#include <gtest/gtest.h>

namespace otento {
namespace {

using namespace std::string_view_literals;

TEST(Printable, text_of_any_language_remains_itself) {
    for (const std::string_view text :
         {""sv, "execution reverted: C:\\new \"x\" 100%"sv, "残高不足"sv, "ｶﾞ ①㈱"sv,
          "недостатньо коштів"sv, "می‌خواهم"sv, "שלום\u200f!"sv,
          "👩‍👩‍👧 é e\u0301"sv, "\U0010fffd"sv}) {
        EXPECT_EQ(printable(text), text);
        EXPECT_EQ(printable_lines(text), text);
    }
}

TEST(Printable, nothing_of_a_text_is_a_command_to_the_terminal) {
    EXPECT_EQ(printable("\x1b]0;owned\x07\x1b[2Jno\x7f"), "\\x1b]0;owned\\x07\\x1b[2Jno\\x7f");
    EXPECT_EQ(printable("a\r\nINFO fine\tb"), "a\\r\\nINFO fine\\tb");
    EXPECT_EQ(printable("a\0b"sv), "a\\x00b");
    // C1 controls encode the same terminal commands in a single character or byte.
    EXPECT_EQ(printable("\u009b2J\u0085"), "\\u009b2J\\u0085");
    EXPECT_EQ(printable("\x9b"
                        "2J"),
              "\\x9b2J");
    EXPECT_EQ(printable("abc\u202egpj.exe\u2028\u2066x\ufeff"),
              "abc\\u202egpj.exe\\u2028\\u2066x\\ufeff");
}

TEST(Printable, bytes_that_are_no_utf8_are_named) {
    EXPECT_EQ(printable("\x93\x8c\x8b\x9e.rlp"), "\\x93\\x8c\\x8b\\x9e.rlp");  // Shift_JIS
    EXPECT_EQ(printable("\xc0\x80 \xed\xa0\x80 \xf4\x90\x80\x80 \xe3\x81"),
              "\\xc0\\x80 \\xed\\xa0\\x80 \\xf4\\x90\\x80\\x80 \\xe3\\x81");
}

TEST(Printable, lines_and_tabs_remain_in_text_of_several_lines) {
    EXPECT_EQ(printable_lines("a\n\tb\r\x1b[0m"), "a\n\tb\\r\\x1b[0m");
}

}  // namespace
}  // namespace otento
