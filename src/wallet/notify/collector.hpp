// Turns activities into notifications and outbox messages, and deletes old ones.
#pragma once

#include <wallet/notify/activities.hpp>
#include <wallet/notify/options.hpp>
#include <wallet/store/metadata.hpp>

namespace otento::notify {

/// How long notifications and handled events are kept.
inline constexpr int64_t NOTIFICATION_RETENTION_MS = int64_t{90} * 86'400'000;

/// Stores a batch's notifications and messages and marks it as handled, in one transaction. A batch
/// that is stored again, also by another instance, adds nothing.
[[nodiscard]] Outcome<void> store_batch(sql::Database& database, const Batch& batch,
                                        const Options& options, const store::Coin& coin);

struct PendingWork {
    int64_t last_seq = 0;  ///< No notification has a higher number.
    bool has_events = false;
    std::vector<std::string> due_destinations{};  ///< Those that have a message to send now.
};
/// Finds out with one query whether there is anything to do, apart from new entries.
[[nodiscard]] Outcome<PendingWork> read_pending_work(sql::Database& database);

/// Deletes some of the rows that have expired at `now_ms`. Returns true if more may remain.
[[nodiscard]] Outcome<bool> delete_expired(sql::Database& database, uint64_t now_ms);

}  // namespace otento::notify
