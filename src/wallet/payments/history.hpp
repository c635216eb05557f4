// What has happened, as the ledger tells it, with the words that people wrote.
#pragma once

#include <common/base/uint256.hpp>
#include <wallet/payments/users.hpp>

#include <string>
#include <vector>

namespace otento::payments {

struct Entry {
    std::string cursor{};  ///< Names its place: "12.3".
    std::string kind{};    ///< "transfer" or "bonus".
    std::string sender{};  ///< Name; empty: the office made coins.
    std::string receiver{};
    bool outgoing = false;  ///< For whoever asked.
    uint256 amount{};
    std::string category{};
    std::string note{};
    uint64_t at_ms = 0;
};

struct Period {
    uint64_t from_ms = 0;
    uint64_t to_ms = INT64_MAX;
    std::string before{};  ///< A cursor: only what is older. Empty: from the newest on.
};

/// What came to and went from one person, the newest first.
[[nodiscard]] Outcome<std::vector<Entry>> read_history(sql::Database& database, const User& caller,
                                                       const Period& period, int64_t limit);
/// Bonuses, which everybody may read.
[[nodiscard]] Outcome<std::vector<Entry>> read_feed(sql::Database& database, const Period& period,
                                                    int64_t limit);

}  // namespace otento::payments
