// Links each audit event to the payments that carry it out, so that the audit log, the approval
// limit and payroll batches all take their results from the payments' state on the ledger.
#pragma once

#include <wallet/payments/payments.hpp>

#include <map>
#include <span>

namespace otento::approvals {

/// One contract call of an audit event.
struct AdminOperation {
    uint64_t position = 0;     ///< Unique within the event. For a payroll, the line of the file.
    std::string user_id{};     ///< The recipient of a payroll line.
    uint256 amount{};          ///< The total that the call creates, removes or allows.
    uint64_t attempt = 0;      ///< For a payroll line, the number of the attempt, counted from 1.
    std::string payment_id{};  ///< Empty while a payroll line is queued.
    Message failure{};         ///< The reason why a payroll line cannot get a payment.
};
/// Stores the operations of an audit event. For a position that exists, it changes only the payment
/// and the failure.
[[nodiscard]] Outcome<void> store_operations(sql::Database& database, const std::string& event_id,
                                             std::span<const AdminOperation> operations);

/// The operations of one audit event that the ledger has not confirmed.
struct Unconfirmed {
    uint64_t pending = 0;
    uint64_t failed = 0;
    uint256 failed_amount{};
    Message failure{};  ///< The reason why one of them failed.
};
/// Returns the pending and failed operations by event ID, for at least all events since `since_ms`.
/// The cost does not depend on the number of confirmed operations.
[[nodiscard]] Outcome<std::map<std::string, Unconfirmed>> unconfirmed_operations(
    sql::Database& database, uint64_t since_ms);

/// Runs an INSERT statement for rows of `columns` values each, several hundred rows at a time.
/// @param insert  The statement, with "{}" in place of the rows after VALUES.
[[nodiscard]] Outcome<void> insert_many(sql::Database& database, std::string_view insert,
                                        size_t columns, std::vector<sql::Value> values);

/// Returns an amount that the database stores as a decimal string, or zero for an empty string.
[[nodiscard]] uint256 stored_amount(const std::string& text);

}  // namespace otento::approvals
