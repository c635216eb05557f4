// Decides what a member may do while its Raft log, or a peer's, may have lost acknowledged entries
// or votes, and describes that state for operators.
#pragma once

#include <cluster/ordering/orderer.hpp>

#include <string>

namespace otento::health {

/// Returns a status message that says why this member waits, and for which members, while a Raft
/// log is not trusted. Returns an empty string if the logs are trusted.
[[nodiscard]] std::string describe_log_trust(const ordering::Status& status);

/// Returns true if this member's orderer has failed, or if its Raft log may have lost entries and
/// no leader has confirmed that it belongs to the current cluster. Such a member must not confirm
/// that it stores backups of other members' pending transactions.
[[nodiscard]] bool is_unverified(const ordering::Status& status) noexcept;

/// Returns true if this member must reject client transactions because its membership is
/// unverified. A new cluster that waits for no member is exempt.
[[nodiscard]] bool rejects_transactions(const ordering::Status& status) noexcept;

}  // namespace otento::health
