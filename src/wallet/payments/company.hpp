// The company's settings, which administrators change on the settings page.
#pragma once

#include <wallet/messages/language.hpp>
#include <wallet/payments/metadata.hpp>

#include <cctz/time_zone.h>

#include <vector>

namespace otento::payments {

/// A value for which a bonus can be given.
struct CompanyValue {
    std::string id{};  ///< The category of its bonuses in the ledger, of up to 32 bytes.
    std::string name{};
    std::string name_ja{};  ///< Empty if `name` is used in Japanese, too.
};

/// What happens to the coins of a user who is disabled.
enum class LeaverBalance { keep, burn };

struct Company {
    std::string coin_name{};  ///< The name that pages show. The contract's name cannot change.
    std::string logo{};       ///< The hash of the logo (images.hpp), or empty.
    std::string color{};      ///< The accent color as #rrggbb, or empty for the default.
    std::vector<CompanyValue> values{};
    std::string time_zone = "UTC";  ///< A name from the IANA time zone database.
    Language language = Language{};
    LeaverBalance leaver_balance = LeaverBalance::keep;
    uint64_t leaver_grace_days =
        30;  ///< How long a disabled user keeps coins that are to be burned.

    /// Returns the time zone, or UTC if this machine does not know it.
    [[nodiscard]] cctz::time_zone zone() const;
    /// Returns the name of a bonus's category, or the category itself if it is not a value.
    [[nodiscard]] std::string value_name(std::string_view category, Language in) const;
};

/// Returns the settings, with defaults for those that were never changed.
[[nodiscard]] Outcome<Company> read_company(sql::Database& database, const Coin& coin);
/// Validates and stores the settings. Fails with INVALID_REQUEST.
[[nodiscard]] Outcome<void> write_company(sql::Database& database, const Company& company);

}  // namespace otento::payments
