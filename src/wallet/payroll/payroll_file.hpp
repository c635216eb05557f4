// Reads a payroll file and finds the recipient of each line.
#pragma once

#include <wallet/payments/payments.hpp>
#include <wallet/table/records.hpp>

namespace otento::payroll {

using store::Coin;

/// One person of a payroll file, or one line with a problem.
struct PayrollLine {
    uint64_t line = 0;      ///< The first line of the file that names the person.
    std::string user_id{};  ///< Empty if the line has a problem.
    std::string email{};    ///< The address as the file spells it.
    uint256 amount{};       ///< The sum of the person's lines. It may be zero.
    uint64_t summed = 1;    ///< The number of those lines.
    Message problem{};
};

/// Returns every person and every problem of a file with the columns email and amount, ordered by
/// line. Fails with INVALID_CSV only if the file as a whole is unreadable or has no data rows.
[[nodiscard]] Outcome<std::vector<PayrollLine>> read_payroll_file(sql::Database& database,
                                                                  const Coin& coin,
                                                                  const table::File& file);

}  // namespace otento::payroll
