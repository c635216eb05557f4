// Tests how the company's settings are validated and stored.
#include <wallet/users/company.hpp>

#include <wallet/store/events.hpp>
#include <wallet/users/users.hpp>

#include <gtest/gtest.h>

namespace otento::users {
namespace {

class CompanySettingsTest : public ::testing::Test {
  protected:
    CompanySettingsTest() { EXPECT_TRUE(prepare_tables(*database)); }

    std::unique_ptr<sql::Database> database = *sql::open_database(":memory:");
};

TEST_F(CompanySettingsTest, reads_every_setting_as_it_was_written) {
    const Company written{.language = *language_from("ja"),
                          .coin_name = "Sunny",
                          .color = "#00aaFF",
                          .time_zone = "Asia/Tokyo",
                          .leaver_balance = "burn",
                          .leaver_grace_days = 7};
    ASSERT_TRUE(write_company(*database, written));
    const Company stored = *read_company(*database);
    EXPECT_EQ(stored.language, written.language);
    for (const Setting& one : SETTINGS) {
        EXPECT_TRUE(one.text != nullptr ? stored.*one.text == written.*one.text
                                        : stored.*one.number == written.*one.number)
            << one.name;
    }
}

TEST_F(CompanySettingsTest, keeps_the_order_of_values_and_their_names_in_any_language) {
    Company company{
        .values = {{"team", "Team", {{"de", "Mannschaft"}, {"ja", "チーム"}}}, {"care", "Care"}}};
    ASSERT_TRUE(write_company(*database, company));
    company = *read_company(*database);
    EXPECT_EQ(company.values.at(0).id, "team");
    const std::array<const char*, 3> cases[] = {{"team", "de", "Mannschaft"},
                                                {"team", "ja", "チーム"},
                                                {"team", "en", "Team"},
                                                {"care", "de", "Care"},
                                                {"other", "de", "other"}};
    for (const auto& [category, language, name] : cases) {
        EXPECT_EQ(company.value_name(category, {language}), name);
    }
    company.values[0].names.erase("de");
    ASSERT_TRUE(write_company(*database, company));
    EXPECT_EQ(read_company(*database)->value_name("team", {"de"}), "Team");
}

TEST_F(CompanySettingsTest, rejects_invalid_settings) {
    const std::string long_name(121, 'a');
    const Company cases[] = {{.coin_name = long_name},
                             {.color = "#12345g"},
                             {.time_zone = "Mars/Olympus"},
                             {.time_zone = "/usr/share/zoneinfo/UTC"},
                             {.values = {{"a", "A"}, {"a", "B"}}},
                             {.values = {{std::string(33, 'a'), "A"}}},
                             {.values = {{std::string(store::REACTION_CATEGORY), "A"}}},
                             {.values = {{"a", ""}}},
                             {.values = {{"a", "A", {{"de", long_name}}}}}};
    for (const Company& company : cases) {
        const auto result = write_company(*database, company);
        ASSERT_FALSE(result) << "case " << &company - cases;
        EXPECT_EQ(result.error().code, INVALID_REQUEST);
    }
}

}  // namespace
}  // namespace otento::users
