// The log of rejected requests that auditors read. Rejections are counted per hour, so that a flood
// of bad requests cannot fill the disk.
#pragma once

#include <wallet/messages/error.hpp>
#include <wallet/sql/database.hpp>

#include <cstdint>
#include <string>
#include <vector>

namespace otento::users {

/// The reason why an API request failed authentication or authorization.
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
    login_not_allowed,
    rate_limited,
};

/// The count of API requests that were rejected for one user and one reason within one hour.
struct Rejection {
    /// The reason why the requests were rejected, as text for auditors.
    Message description{};
    /// The name of the user whose requests were rejected. Empty if the caller was not identified.
    std::string user_name{};
    uint64_t count = 0;
    /// The time of the latest rejected request in this group, in Unix milliseconds.
    uint64_t last_ms = 0;
};

/// Counts rejected requests. `user_id` is empty if the caller was not identified.
[[nodiscard]] Outcome<void> record_rejection(sql::Database& database, RejectionReason reason,
                                             const std::string& user_id, int64_t count = 1);
/// Returns up to `limit` hourly rejection counts, newest first.
[[nodiscard]] Outcome<std::vector<Rejection>> list_rejections(sql::Database& database,
                                                              int64_t limit);

}  // namespace otento::users
