#include <gtest/gtest.h>
#include <wallet/users/user_text.hpp>

namespace otento::users {
namespace {

TEST(UserText, normalizes_addresses_without_joining_different_mailboxes) {
    EXPECT_EQ(normalize_email("\u00a0Ann.Aster＠Ｅxample.com\u3000\r"), "ann.aster@example.com");
    EXPECT_NE(normalize_email("\u212aim@x"), "kim@x") << "the Kelvin sign is not a K";
    for (const char* invalid : {"", "a", "@x", "a@", "a b@x", "a@x@y", "a@x;b", "\xff@x"}) {
        EXPECT_EQ(normalize_email(invalid), "") << invalid;
    }
}

TEST(UserText, ignores_width_case_accents_spaces_and_kind_of_kana) {
    EXPECT_EQ(search_form("Élodie\u00a0ＥＲＡＢＬＥ"), "elodieerable");
    EXPECT_EQ(search_form("E\u0301lodie Søren Łuk Strauß"), "elodiesorenlukstrauss");
    EXPECT_EQ(search_form("ｶﾞｸ・ヤマダ"), search_form("がく やまだ"));
    EXPECT_NE(search_form("がく"), search_form("かく"));
}

}  // namespace
}  // namespace otento::users
