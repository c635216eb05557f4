// The company's settings, which administrators change on the settings page.
#pragma once

#include <wallet/messages/language.hpp>
#include <wallet/store/metadata.hpp>

#include <cctz/time_zone.h>

#include <map>
#include <vector>

namespace otento::users {

using store::Coin;

/// A value for which a bonus can be given.
struct CompanyValue {
    std::string id{};  ///< The category of its bonuses in the ledger, of up to 32 bytes.
    std::string name{};
    std::map<std::string, std::string> names{};  ///< The translations of `name`, by language code.
};

struct Company {
    std::string logo{};  ///< The hash of the logo (images.hpp), or empty.
    std::vector<CompanyValue> values{};
    Language language{};
    // SETTINGS describes the following members.
    std::string coin_name{};
    std::string color{};
    std::string time_zone = "UTC";
    std::string leaver_balance = "keep";
    uint64_t leaver_grace_days = 30;
    uint64_t reminder_days = 3;

    /// Sets the member that SETTINGS has under this name, if there is one.
    void set(std::string_view name, const std::string& value);
    [[nodiscard]] const std::string& coin_name_or(const Coin& coin) const {
        return coin_name.empty() ? coin.name : coin_name;
    }
    /// Returns the time zone, or UTC if this machine does not know it.
    [[nodiscard]] cctz::time_zone zone() const;
    /// Returns the name of a bonus's category, or the category itself if it is not a value.
    [[nodiscard]] std::string value_name(std::string_view category, Language in) const;
};

/// A text or a number that the API shows and changes, and that the database stores.
struct Setting {
    std::string_view name{};
    std::string_view description{};
    std::string Company::* text = nullptr;
    std::string_view choices{};  ///< The allowed texts, separated by "|". Empty if any is allowed.
    uint64_t Company::* number = nullptr;
    uint64_t max = 0;
    /// Its column of the table `company`. A new setting has none, and needs no migration.
    std::string_view column{};
};

inline constexpr Setting SETTINGS[] = {
    {.name = "coinName",
     .description = "The name that pages show; empty for the contract's",
     .text = &Company::coin_name,
     .column = "coin_name"},
    {.name = "color",
     .description = "The accent color as #rrggbb, or empty for the default",
     .text = &Company::color,
     .column = "color"},
    {.name = "timeZone",
     .description = "An IANA time zone, such as Asia/Tokyo",
     .text = &Company::time_zone,
     .column = "time_zone"},
    {.name = "leaverBalance",
     .description = "What happens to the coins of a user who is disabled",
     .text = &Company::leaver_balance,
     .choices = "keep|burn",
     .column = "leaver_balance"},
    {.name = "leaverGraceDays",
     .description = "For how many days a disabled user keeps coins that are to be burned",
     .number = &Company::leaver_grace_days,
     .max = 3'650,
     .column = "leaver_grace_days"},
    {.name = "reminderDays",
     .description = "How many days before an allowance expires users are reminded; 0 for never",
     .number = &Company::reminder_days,
     .max = 14},
};

/// Formats a time in Unix milliseconds as strftime() does.
[[nodiscard]] std::string format_time(const std::string& format, uint64_t at_ms,
                                      const cctz::time_zone& zone);

/// Returns the settings, with defaults for those that were never changed.
[[nodiscard]] Outcome<Company> read_company(sql::Database& database);
/// Validates and stores the settings. Fails with INVALID_REQUEST.
[[nodiscard]] Outcome<void> write_company(sql::Database& database, const Company& company);

}  // namespace otento::users
