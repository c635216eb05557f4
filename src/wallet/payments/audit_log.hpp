// The audit log of administrator actions.
#pragma once

#include <wallet/payments/users.hpp>

#include <string>
#include <vector>

namespace otento::payments {

/// One administrator action in the audit log.
struct AuditEvent {
    std::string admin_name{};
    std::string description{};
    uint64_t at_ms = 0;  ///< The time of the action in Unix milliseconds.
};

/// Appends an action by `admin` to the audit log.
[[nodiscard]] Outcome<void> record_audit_event(sql::Database& database, const User& admin,
                                               const std::string& description);
/// Returns up to `limit` audit events, newest first.
[[nodiscard]] Outcome<std::vector<AuditEvent>> list_audit_events(sql::Database& database,
                                                                 int64_t limit);

}  // namespace otento::payments
