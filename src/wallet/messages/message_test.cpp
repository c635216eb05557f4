#include <wallet/translation/catalog.hpp>

#include <wallet/translation/responses.hpp>

#include <gtest/gtest.h>

namespace otento::translation {
namespace {

TEST(Translation, fills_in_arguments_in_the_order_of_the_translation) {
    EXPECT_EQ(to_japanese("insufficient funds: available balance is 1,234.50 SUN"),
              "残高が不足しています。利用できる残高は 1,234.50 SUN です。");
    EXPECT_EQ(to_japanese("grant a bonus allowance of 5 SUN each to 12 people"),
              "12人に贈れるコインを 5 SUN ずつ付与");
}

TEST(Translation, translates_nested_messages_but_not_user_text) {
    EXPECT_EQ(to_japanese("approved the proposal of admin to mint 5 SUN for user [failed: the "
                          "amount is too large]"),
              "admin の申請を承認：5 SUN を発行（対象：user）（失敗：金額が大きすぎます。）");
    EXPECT_EQ(to_japanese("\"{0} an array\" is not a valid amount"),
              "「{0} an array」は金額として読み取れません。");
}

TEST(Translation, translates_each_line_of_a_rejected_file) {
    EXPECT_EQ(
        to_japanese("line 2: the email address is missing; line 7: the row is hidden or filtered "
                    "out; show it or delete it; 3 more lines have problems; no payments were made"),
        "2行目：メールアドレスがありません。 "
        "7行目：行が非表示か、フィルターで隠されています。再表示するか、削除してください。 "
        "ほかに3行に問題があります。 支給は行われていません。");
}

TEST(Translation, keeps_unknown_and_oversized_messages) {
    EXPECT_EQ(to_japanese("connection reset by peer"), "connection reset by peer");
    EXPECT_EQ(to_japanese(""), "");
    const std::string large = "Login failed: " + std::string(100'000, 'x');
    EXPECT_EQ(to_japanese(large), large);
}

TEST(Translation, limits_the_depth_of_nested_messages) {
    std::string nested;
    for (int i = 0; i < 300; ++i) {
        nested += "proposed to ";
    }
    const std::string translated = to_japanese(nested + "x");
    EXPECT_TRUE(translated.starts_with("申請：申請："));
    EXPECT_TRUE(translated.ends_with("proposed to x"));
}

TEST(Translation, changes_only_the_message_fields_of_a_response) {
    EXPECT_EQ(
        japanese_response(
            R"([{"message":"an array","note":"\"error\":\"an array\\","name":"error","to":"an array","failure":"","error":"\"a\\b\" is not a valid amount"}])"),
        R"([{"message":"an array","note":"\"error\":\"an array\\","name":"error","to":"an array","failure":"","error":"「a\\b」は金額として読み取れません。"}])");
}

}  // namespace
}  // namespace otento::translation
