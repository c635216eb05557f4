// In words for operators: what a member waits for that may have forgotten what it promised, or
// whose fellows may.
#pragma once

#include <cluster/ordering/orderer.hpp>

#include <string>

namespace otento::health {

/// Why nothing of this member counts yet, and who has to come; empty where there is no doubt.
[[nodiscard]] std::string describe_log_trust(const ordering::Status& status);

/// What it writes down for others is no second copy yet: nobody has confirmed that it belongs to
/// the present ledger.
[[nodiscard]] bool is_unverified(const ordering::Status& status) noexcept;

/// A member that has to be taken for a stranger to the present ledger: it takes no transactions.
[[nodiscard]] bool rejects_transactions(const ordering::Status& status) noexcept;

}  // namespace otento::health
