// The monthly list of redemptions and refunds for payroll.
#pragma once

#include <wallet/money/csv.hpp>
#include <wallet/shop/services.hpp>

namespace otento::shop {

/// Returns a heading row and one row for each redemption and each refund that the wallet confirmed
/// in a month, oldest first. A refund belongs to its own month, so the amounts of a month that has
/// ended do not change.
/// @param month  As YYYY-MM, in the company's time zone.
[[nodiscard]] Outcome<money::Table> export_redemptions(const Services& services,
                                                       const std::string& month, Language language);

}  // namespace otento::shop
