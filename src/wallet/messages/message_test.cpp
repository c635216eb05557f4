#include <gtest/gtest.h>
#include <wallet/messages/ids.hpp>

namespace otento::inline messages {
namespace {

constexpr Language JAPANESE{"ja"};

/// Translates the English sentence that an earlier release has stored.
std::string from_old_row(const std::string& text) {
    return Message::from_stored(text).in(JAPANESE);
}

TEST(Messages, fill_in_arguments_in_the_order_of_the_translation) {
    const Message grant =
        msg::grant_allowance({.amount = "5 SUN", .people = msg::several_people({.count = 12})});
    EXPECT_EQ(grant.english(), "grant a bonus allowance of 5 SUN each to 12 people");
    EXPECT_EQ(grant.in(JAPANESE), "12人に贈れるコインを 5 SUN ずつ付与");
    EXPECT_EQ(from_old_row(grant.english()), grant.in(JAPANESE));
    EXPECT_EQ(from_old_row("insufficient funds: available balance is 1,234.50 SUN"),
              "残高が不足しています。利用できる残高は 1,234.50 SUN です。");
}

TEST(Messages, translate_nested_messages_but_not_user_text) {
    EXPECT_EQ(from_old_row("approved the proposal of admin to mint 5 SUN for user [failed: the "
                           "amount is too large]"),
              "admin の申請を承認：5 SUN を発行（対象：user）（失敗：金額が大きすぎます。）");
    EXPECT_EQ(msg::amount_invalid({.text = "{text} 1 person"}).in(JAPANESE),
              "「{text} 1 person」は金額として読み取れません。");
    EXPECT_EQ(msg::proposed_action({.action = "1 person"}).in(JAPANESE), "申請：1 person");
}

TEST(Messages, translate_each_line_of_a_rejected_file) {
    const Message lines =
        msg::and_in_line({.cause = msg::row_hidden(),
                          .earlier = msg::in_line({.cause = msg::email_missing(), .line = 2}),
                          .line = 7});
    const Message all = msg::nothing_paid({.cause = msg::more_lines({.cause = lines, .count = 3})});
    EXPECT_EQ(all.english(),
              "line 2: the email address is missing; line 7: the row is hidden or filtered "
              "out; show it or delete it; 3 more lines have problems; no payments were made");
    EXPECT_EQ(all.in(JAPANESE),
              "2行目：メールアドレスがありません。 "
              "7行目：行が非表示か、フィルターで隠されています。再表示するか、削除してください。 "
              "ほかに3行に問題があります。 支給は行われていません。");
}

TEST(Messages, keep_unknown_and_oversized_rows) {
    EXPECT_EQ(from_old_row("connection reset by peer"), "connection reset by peer");
    EXPECT_EQ(from_old_row(""), "");
    const std::string large = "proposed to " + std::string(100'000, 'x');
    EXPECT_EQ(from_old_row(large), large);
    EXPECT_EQ(from_old_row(R"({"message":["of_a_later_release",{}]})"), "of_a_later_release");
}

TEST(Messages, limit_the_depth_of_nested_rows) {
    std::string nested;
    for (int i = 0; i < 300; ++i) {
        nested += "proposed to ";
    }
    const std::string translated = from_old_row(nested + "x");
    EXPECT_TRUE(translated.starts_with("申請：申請："));
    EXPECT_TRUE(translated.ends_with("proposed to x"));
}

TEST(Messages, are_stored_without_turning_user_text_into_a_message) {
    for (const char* text : {"1 person", R"({"message":["one_person",{}]})", "a\\b\"\n"}) {
        EXPECT_EQ(Message::from_stored(Message(text).stored()).in(JAPANESE), text);
        const Message wrapped = msg::proposed_action({.action = text});
        EXPECT_EQ(Message::from_stored(wrapped.stored()).in(JAPANESE),
                  "申請：" + std::string(text));
    }
    EXPECT_EQ(Message().stored(), "");
}

}  // namespace
}  // namespace otento::inline messages
