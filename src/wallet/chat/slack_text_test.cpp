#include <wallet/chat/slack_text.hpp>

#include <gtest/gtest.h>

namespace otento::chat {
namespace {

TEST(SlackText, decodes_entities_mentions_and_links) {
    EXPECT_EQ(decode_slack_text("R&amp;D &lt;3 &amp;lt;"), "R&D <3 &lt;");
    EXPECT_EQ(decode_slack_text("<#C1|general> <@U1|ben> <@U2> <!here> <!subteam^S1|@ops>"),
              "#general @ben @U2 @here @ops");
    EXPECT_EQ(decode_slack_text("<mailto:a@x.example|a@x.example> <https://x.example/?a&amp;b>"),
              "a@x.example https://x.example/?a&b");
    EXPECT_EQ(decode_slack_text("<https://x.example|the plan>"), "the plan (https://x.example)");
    EXPECT_EQ(decode_slack_text("<b> <> < <"), "<b> <> < <");
}

TEST(SlackText, escapes_what_it_sends) {
    const std::string text = "<!channel> R&D &lt;";
    EXPECT_EQ(escape_slack_text(text), "&lt;!channel&gt; R&amp;D &amp;lt;");
    EXPECT_EQ(decode_slack_text(escape_slack_text(text)), text);
}

TEST(SlackText, splits_a_bonus_at_any_kind_of_space) {
    const std::vector<users::CompanyValue> values{{"help", "Helping out", {{"ja", "助け合い"}}},
                                                  {"idea", "Great idea"}};
    const auto parts = [&](std::string_view text) {
        const ChatCommand command = parse_chat_command(text, values);
        return command.mention + "|" + command.recipient + "|" + command.amount + "|" +
               command.category + "|" + command.message;
    };
    EXPECT_EQ(parts(" <@U1|Ben Birch>\u00a0２０\u3000ありがとう "), "U1||２０||ありがとう");
    EXPECT_EQ(parts("@Ben Birch 5 #Idea a  b"), "|Ben Birch|5|idea|a  b");
    EXPECT_EQ(parts("<mailto:b@x|b@x> 5 <#C1|help> x"), "|b@x|5|help|x");
    EXPECT_EQ(parts("<@U1> 5 ＃助け合い x"), "U1||5|help|x");
    EXPECT_EQ(parts("<@U1> 5 #GreatIdea x"), "U1||5|idea|x");
    EXPECT_EQ(parts("<@U1> 5 # x"), "U1||5||# x");
    EXPECT_EQ(parts("<@U1> 5 #launch day"), "U1||5||#launch day");
    EXPECT_EQ(parts("<@U1> <@U2> 5 x"), "U1||@U2||5 x") << "a second recipient is no amount";
    EXPECT_EQ(parts("&lt;@U1&gt; 5 x"), "|<@U1>|5||x") << "typed brackets are no mention";
}

TEST(SlackText, recognizes_the_other_commands) {
    using Kind = ChatCommand::Kind;
    EXPECT_EQ(parse_chat_command("").kind, Kind::help);
    EXPECT_EQ(parse_chat_command("Help").kind, Kind::help);
    EXPECT_EQ(parse_chat_command("ﾍﾙﾌﾟ").language, Language{"ja"});
    EXPECT_EQ(parse_chat_command("Balance").kind, Kind::balance);
    EXPECT_EQ(parse_chat_command("残高").kind, Kind::balance);
    EXPECT_EQ(parse_chat_command("unlink").kind, Kind::unlink);
    EXPECT_EQ(parse_chat_command("Link\u3000`AB12` ").code, "ab12");
    EXPECT_EQ(parse_chat_command("@Link 5 x").kind, Kind::bonus);
}

TEST(SlackText, allows_only_the_response_urls_of_the_chat_service) {
    EXPECT_TRUE(is_allowed_response_url("https://hooks.slack.com/commands/T1/2/x", ""));
    for (const char* url :
         {"", "http://hooks.slack.com/x", "https://hooks.slack.com.example/x",
          "https://hooks.slack.com@x.example/", "https://hooks.slack.com/a\r\nb"}) {
        EXPECT_FALSE(is_allowed_response_url(url, "")) << url;
    }
    EXPECT_TRUE(
        is_allowed_response_url("https://chat.example/hooks/1", "https://chat.example/hooks/"));
    EXPECT_FALSE(
        is_allowed_response_url("https://chat.example/hooks/../1", "https://chat.example/hooks/"));
    EXPECT_FALSE(
        is_allowed_response_url("https://hooks.slack.com/x", "https://chat.example/hooks/"));
}

}  // namespace
}  // namespace otento::chat
