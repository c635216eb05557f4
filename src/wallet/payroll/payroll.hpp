// The life cycle of a payroll batch: upload, confirmation and approval. Confirming queues the lines
// that are due, and payroll_queue.hpp then creates their payments.
#pragma once

#include <wallet/approvals/proposals.hpp>
#include <wallet/payroll/payroll_batch.hpp>

namespace otento::payroll {

using approvals::AdminContext;
using approvals::Submission;

/// A file for a payroll batch.
struct PayrollUpload {
    std::string name{};  ///< The name of the batch, such as "2027-01 wages".
    table::File file{};
    std::string message{};  ///< The message that every recipient sees.
};

/// Stores a file as the latest upload of its batch, even if some lines have problems, and returns
/// the batch. Pays nothing. A changed upload withdraws an open proposal to pay the batch.
[[nodiscard]] Outcome<PayrollBatch> upload_payroll(const AdminContext& context,
                                                   const PayrollUpload& upload);

/// Returns the batch with this name. Fails with PAYROLL_NOT_FOUND.
[[nodiscard]] Outcome<PayrollBatch> read_payroll_batch(sql::Database& database,
                                                       std::string_view name);

/// Pays each person of a batch who has no confirmed or pending payment in it, which includes the
/// lines that failed. Above the approval limit, it creates a proposal instead.
/// @param upload  The hash of the upload that the administrator has seen. If the batch has another
///                one by now, the call fails with PAYROLL_CHANGED.
[[nodiscard]] Outcome<Submission> confirm_payroll(const AdminContext& context,
                                                  std::string_view name, const std::string& upload);

/// Starts the payroll of a proposal that the context's administrator approves. The caller must hold
/// the lock of lock_admin_operations(). Fails if the lines to pay are not those that were proposed.
[[nodiscard]] Outcome<Submission> start_approved_payroll(const AdminContext& context,
                                                         const approvals::AuditRecord& record);

/// The result of run_payroll().
struct PayrollRun {
    std::string batch_id{};
    bool repeated = false;  ///< True if an earlier request has paid people of this file.
};
/// Uploads and confirms a file in one step, with the idempotency key as the name of the batch.
/// Changes nothing if a line has a problem, or states another amount than the batch has paid.
[[nodiscard]] Outcome<PayrollRun> run_payroll(const AdminContext& context, const table::File& file,
                                              const std::string& message);

}  // namespace otento::payroll
