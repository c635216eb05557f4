// Tests the parts of the module that need neither a database nor a connection.
#include <wallet/notify/addresses.hpp>
#include <wallet/notify/email.hpp>
#include <wallet/notify/options.hpp>
#include <wallet/notify/outbox.hpp>
#include <wallet/notify/slack_client.hpp>
#include <wallet/notify/wording.hpp>

#include <wallet/store/events.hpp>

#include <gtest/gtest.h>

#include <set>

namespace otento::notify {
namespace {

TEST(Addresses, only_globally_reachable_addresses_are_public) {
    for (const char* text :
         {"0.0.0.0",           "10.255.0.1",   "100.64.0.0",   "100.127.255.255",
          "127.0.0.1",         "169.254.0.1",  "172.16.0.0",   "172.31.255.255",
          "192.0.0.8",         "192.168.1.1",  "198.19.0.1",   "224.0.0.1",
          "255.255.255.255",   "::",           "[::1]",        "fe80::1",
          "fd00::1",           "ff02::1",      "::10.0.0.1",   "::ffff:127.0.0.1",
          "64:ff9b::10.0.0.1", "64:ff9b:1::1", "2002:a00:1::", "2001::1"}) {
        EXPECT_FALSE(is_public_address(parse_ip_address(text).value())) << text;
    }
    for (const char* text :
         {"11.0.0.0", "100.63.255.255", "100.128.0.0", "172.15.255.255", "172.32.0.0",
          "223.255.255.255", "2400::1", "2001:200::1", "::ffff:11.0.0.0", "64:ff9b::11.0.0.0"}) {
        EXPECT_TRUE(is_public_address(parse_ip_address(text).value())) << text;
    }
    EXPECT_FALSE(is_public_address({}));
}

TEST(Options, mail_needs_tls_except_on_loopback_or_by_choice) {
    for (const char* url : {"smtp://mail.example", "smtp://10.0.0.1", "smtp://127.0.0.1.example",
                            "smtp://localhost.example:25", "smtps://127.0.0.1"}) {
        EXPECT_TRUE(requires_tls({.url = url})) << url;
    }
    for (const char* url : {"smtp://localhost", "smtp://127.0.0.2:25", "smtp://[::1]:25"}) {
        EXPECT_FALSE(requires_tls({.url = url})) << url;
    }
    EXPECT_FALSE(requires_tls({.url = "smtp://mail.example", .allow_plaintext = true}));
}

TEST(Options, rejects_incomplete_or_unsafe_settings) {
    EXPECT_TRUE(check_options({}));
    EXPECT_TRUE(check_options({.smtp = {.url = "smtp://mail.example", .from = "a@x.example"}}));
    for (const SmtpOptions& smtp : std::vector<SmtpOptions>{
             {.url = "smtp://mail.example"},
             {.from = "a@x.example"},
             {.url = "mail.example:25", .from = "a@x.example"},
             {.url = "smtp://a:b@mail.example", .from = "a@x.example"},
             {.url = "smtp://mail.example", .from = "a@x.example", .user = "a"}}) {
        EXPECT_FALSE(check_options({.smtp = smtp})) << smtp.url;
    }
    EXPECT_FALSE(check_options({.slack = {.token = "t", .api_url = "http://slack.example"}}));
    EXPECT_FALSE(check_options({.slack = {.token = "t\r\n", .api_url = "https://slack.example"}}));
}

TEST(Email, headers_cannot_be_extended_by_text) {
    EXPECT_EQ(encode_header_text("a\r\nb"), "=?UTF-8?B?YSAgYg==?=");
    EXPECT_EQ(encode_header_text(std::string(38, 'a') + "あ").substr(64), "\r\n =?UTF-8?B?44GC?=")
        << "a character is not split between two words";
    EXPECT_TRUE(is_deliverable_address("o'brien+coin@mail.example"));
    for (const char* address :
         {"", "a", "a@", "a@b@c", "a b@c", "a@b>", "a@b\r\nc", "\"a\"@b", "あ@b"}) {
        EXPECT_FALSE(is_deliverable_address(address)) << address;
    }
}

TEST(Slack, trusts_only_confirmed_addresses_of_its_own_workspace) {
    const auto email_with = [](const std::string& more) {
        const auto user = jsonrpc::parse(
            R"({"team_id":"T1","is_email_confirmed":true,"profile":{"email":"Jo@X"})" + more + "}");
        return verified_email(user->root(), "T1");
    };
    EXPECT_EQ(email_with(""), "jo@x");
    for (const char* more :
         {R"(,"team_id":"T2")", R"(,"is_email_confirmed":null)", R"(,"deleted":true)",
          R"(,"is_stranger":true)", R"(,"is_bot":true)", R"(,"profile":null)"}) {
        EXPECT_EQ(email_with(more), "") << more;
    }
}

TEST(Wording, names_the_last_day_of_an_allowance_in_the_company_time_zone) {
    const store::Coin coin{.symbol = "SUN", .decimals = 0};
    const users::Company company{.time_zone = "Asia/Tokyo"};
    // The allowance expires at 2027-02-01T00:00+09:00.
    const Notification renewal{.type = std::string(store::ALLOWANCE_RENEWED),
                               .subject = "1801407600000",
                               .amount = uint256(100)};
    EXPECT_EQ(word_notification(renewal, {coin, company, Language{}}).sentence,
              "You have 100 SUN to give to colleagues until January 31.");
    EXPECT_EQ(word_notification(renewal, {coin, company, Language{"ja"}}).sentence,
              "贈れるコインが100 SUNになりました。1月31日まで使えます。");
}

TEST(Wording, has_both_languages_for_every_event) {
    using namespace store;
    const Coin coin;
    const users::Company company;
    for (const Language language : {Language{}, Language{"ja"}}) {
        std::set<std::string> sentences;
        for (const std::string_view type :
             {std::string_view("unknown"), REACTION_ADDED, POST_REPORTED, POST_HIDDEN,
              PAYMENT_REVERSED, ALLOWANCE_RENEWED, ALLOWANCE_EXPIRING, REDEMPTION_CREATED,
              REDEMPTION_FULFILLED, REDEMPTION_REFUNDED, PAYMENT_REQUESTED}) {
            const Description text = word_notification(
                {.type = std::string(type), .text = "{actor}"}, {coin, company, language});
            EXPECT_TRUE(sentences.insert(text.sentence).second) << type;
            EXPECT_EQ(text.sentence.ends_with("。"), language == Language{"ja"}) << type;
        }
    }
}

TEST(Outbox, backs_off_from_a_second_to_an_hour) {
    EXPECT_EQ(backoff_ms(1), 1'000u);
    EXPECT_EQ(backoff_ms(3), 9'000u);
    EXPECT_EQ(backoff_ms(1'000), 3'600'000u);
}

}  // namespace
}  // namespace otento::notify
