// Reads what has happened and was not handled yet, from the index and from the table `events`.
#pragma once

#include <wallet/notify/notifications.hpp>

namespace otento::notify {

/// The most entries or events in one batch, which bounds the time of its database transaction.
inline constexpr int64_t BATCH_SIZE = 200;
/// Older payments are not announced. Deliveries are kept for as long, so a payment that a ledger
/// restore repeats either finds its deliveries or is too old.
inline constexpr int64_t ANNOUNCED_AGE_MAX_MS = int64_t{30} * 86'400'000;

/// One entry of the index, or one event.
struct Activity {
    /// The same for each repetition, also if a ledger restore moves a transaction to another block.
    std::string id{};
    /// Its `user_id` and `seq` are not set. For an entry, the actor is the sender.
    Notification facts{};
    /// The user whom it concerns. A merged account is replaced by the one that was kept.
    std::optional<users::User> user{};
    bool for_admins = false;
    bool silent = false;        ///< True if only webhooks get it.
    bool bulk = false;          ///< True if all users may get one at the same time.
    std::string post{};         ///< The post of a bonus or of a reaction's coins.
    std::string transaction{};  ///< Empty for an event, like the two addresses.
    std::string from_address{};
    std::string to_address{};
    /// The time at which the wallet accepted the payment or recorded the event.
    uint64_t created_ms = 0;
};

/// The queues are read independently, so that a long one does not delay the others.
enum class Queue { bonuses, transfers, single_events, bulk_events };

struct Batch {
    std::vector<Activity> activities{};
    bool has_more = false;
    /// True if a ledger restore has removed the entry that was handled last.
    bool rewound = false;
    /// The statement and its executions that mark the batch as handled. There are no executions if
    /// the queue was empty.
    std::string_view completion{};
    sql::Executions completion_values{};
};

/// Returns the next batch of a queue.
/// @param recovered_block  Entries up to this block that have no payment are history that the index
///                         has recovered after a database restore, and are left out.
[[nodiscard]] Outcome<Batch> read_batch(sql::Database& database, Queue queue,
                                        uint64_t recovered_block);

}  // namespace otento::notify
