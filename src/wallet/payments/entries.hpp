// How the table `entries` is read.
#pragma once

#include <algorithm>
#include <string>

namespace otento::payments {

/// The types of entries, numbered as in the indexes of the table `entries`. `bonus_mint` is the
/// mint that funds a bonus, which the history leaves out.
enum class EntryType { transfer = 0, bonus = 1, mint = 2, burn = 3, bonus_mint = 4 };
/// The SQL expression for the EntryType of a row of `entries`. The indexes by sender and by
/// receiver have it as their second column, followed by the block and the position.
inline constexpr std::string_view ENTRY_TYPE = R"((
    CASE WHEN kind = 'bonus' THEN 1 WHEN kind = 'made' THEN 4
         WHEN receiver = '0x0000000000000000000000000000000000000000' THEN 3
         WHEN sender = '0x0000000000000000000000000000000000000000' THEN 2 ELSE 0 END))";

/// Returns the ID of the post whose first bonus has this transaction hash.
[[nodiscard]] inline std::string post_id_of(std::string_view transaction) {
    return std::string(transaction.substr(std::min<size_t>(transaction.size(), 2), 32));
}

}  // namespace otento::payments
