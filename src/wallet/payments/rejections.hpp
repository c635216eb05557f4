// The log of rejected requests that auditors read. Rejections are counted per hour, so that a flood
// of bad requests cannot fill the disk.
#pragma once

#include <wallet/payments/error.hpp>

#include <cstdint>
#include <string>
#include <vector>

namespace otento::payments {

/// The security check that a request failed.
enum class RejectionReason {
    invalid_session,
    invalid_api_token,
    invalid_provider_token,
    disabled_user_login,
    role_not_allowed,
    scope_not_allowed,
    invalid_csrf_token,
    foreign_payment,
    invalid_chat_signature,
    invalid_login_state,
    invalid_login_code,
};

/// The rejections of one user for one reason within one hour.
struct Rejection {
    std::string description{};  ///< The reason, as text for auditors.
    std::string user_name{};    ///< Empty if the caller was not identified.
    uint64_t count = 0;
    uint64_t last_ms = 0;  ///< The time of the latest one, in Unix milliseconds.
};

/// Counts one rejected request. `user_id` is empty if the caller was not identified.
[[nodiscard]] Outcome<void> record_rejection(sql::Database& database, RejectionReason reason,
                                             const std::string& user_id);
/// Returns up to `limit` hourly rejection counts, newest first.
[[nodiscard]] Outcome<std::vector<Rejection>> list_rejections(sql::Database& database,
                                                              int64_t limit);

}  // namespace otento::payments
