// Payment history, read from the copied contract events and joined with users' names and messages.
#pragma once

#include <common/base/uint256.hpp>
#include <wallet/payments/entries.hpp>
#include <wallet/social/hidden_posts.hpp>
#include <wallet/users/users.hpp>

#include <string>
#include <vector>

namespace otento::history {

using users::User;

/// The sender or the recipient of an entry.
struct Party {
    std::string id{};       ///< The user's ID. Empty if the address has no user.
    std::string address{};  ///< In hexadecimal. The zero address stands for a mint or burn.
    std::string picture{};  ///< The hash of the user's picture (images.hpp), or empty.
};

/// One transfer, mint, burn or bonus in the history.
struct Entry {
    /// This entry's position as "BLOCK.LOG_INDEX". A client sends it back to get the next page of
    /// history.
    std::string cursor{};
    /// The kind of history entry: "transfer" (which includes mints and burns) or "bonus".
    std::string kind{};
    std::string type{};  ///< Like `kind`, but "mint" and "burn" for those entries.
    /// The ID of the payment. Empty if the wallet did not make it or a database restore lost it.
    std::string payment_id{};
    std::string transaction{};  ///< The transaction's hash in hexadecimal.
    Party from{};
    Party to{};
    std::string sender{};    ///< The sender's name. Empty for a mint or an unknown address.
    std::string receiver{};  ///< The recipient's name. "Treasury" for a burn, and empty for an
                             ///< unknown address.
    bool outgoing = false;   ///< True if the user whose history was requested sent this payment.
    uint256 amount{};
    std::string category{};
    std::string note{};
    uint64_t at_ms = 0;  ///< The block's timestamp in Unix milliseconds.
    std::string post{};  ///< The ID of the post that a bonus or a reaction belongs to, or empty.
    /// True if the entry's post is hidden. Only administrators may then see `note`.
    bool hidden = false;
    bool reversed = false;  ///< True if an administrator has reversed the payment.
};

/// Selects a page of payment history.
struct HistoryFilter {
    /// Selects only history entries at or after this time, in Unix milliseconds.
    uint64_t from_ms = 0;
    /// Selects only history entries before this time, in Unix milliseconds.
    uint64_t to_ms = INT64_MAX;
    /// The paging cursor of a history entry; only older entries are selected. If empty, the page
    /// starts at the newest entry.
    std::string before{};
    std::optional<payments::EntryType> type{};  ///< If set, selects only entries of this type.
    /// If it is not empty, selects only entries whose other party has one of these addresses.
    std::vector<Address> counterparts{};
};

/// Returns up to `limit` entries that `caller` sent or received, newest first.
[[nodiscard]] Outcome<std::vector<Entry>> read_history(sql::Database& database, const User& caller,
                                                       const HistoryFilter& filter, int64_t limit);
/// Returns up to `limit` bonuses between any users, newest first, without reactions and hidden
/// posts. Ignores the filter's type and counterparts.
[[nodiscard]] Outcome<std::vector<Entry>> read_feed(sql::Database& database,
                                                    const HistoryFilter& filter, int64_t limit);

}  // namespace otento::history
