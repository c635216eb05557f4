// Payment history, read from the copied contract events and joined with users' names and messages.
#pragma once

#include <common/base/uint256.hpp>
#include <wallet/payments/users.hpp>

#include <string>
#include <vector>

namespace otento::payments {

/// One transfer, mint, burn or bonus in the history.
struct Entry {
    std::string cursor{};    ///< The paging cursor, as "BLOCK.LOG_INDEX".
    std::string kind{};      ///< Either "transfer" (which includes mints and burns) or "bonus".
    std::string sender{};    ///< The sender's name. Empty for a mint or an unknown address.
    std::string receiver{};  ///< The recipient's name. Empty for a burn or an unknown address.
    bool outgoing = false;   ///< True if the user whose history this is was the sender.
    uint256 amount{};
    std::string category{};
    std::string note{};
    uint64_t at_ms = 0;  ///< The block's timestamp in Unix milliseconds.
};

/// Selects history entries by time and by page.
struct HistoryFilter {
    uint64_t from_ms = 0;        ///< The earliest time in Unix milliseconds, inclusive.
    uint64_t to_ms = INT64_MAX;  ///< The latest time in Unix milliseconds, exclusive.
    /// Selects only entries older than the entry with this cursor. Empty starts at the newest.
    std::string before{};
};

/// Returns up to `limit` entries that `caller` sent or received, newest first.
[[nodiscard]] Outcome<std::vector<Entry>> read_history(sql::Database& database, const User& caller,
                                                       const HistoryFilter& filter, int64_t limit);
/// Returns up to `limit` bonuses between any users, newest first. Bonuses are public.
[[nodiscard]] Outcome<std::vector<Entry>> read_feed(sql::Database& database,
                                                    const HistoryFilter& filter, int64_t limit);

}  // namespace otento::payments
