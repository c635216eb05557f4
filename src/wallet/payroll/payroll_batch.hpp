// Reads payroll batches: their progress, and each line with its result on the ledger.
#pragma once

#include <wallet/payroll/payroll_file.hpp>

namespace otento::payroll {

/// A batch with the summary of its latest upload.
struct PayrollBatch {
    /// `invalid`: the upload has problems. `ready`: it awaits confirmation. `proposed`: it awaits a
    /// second administrator. `sending`: payments are pending. `failed`: some lines can be retried.
    enum class State { invalid, ready, proposed, sending, done, failed };

    std::string id{};
    std::string name{};
    std::string upload{};           ///< The hash of the latest upload's lines and message.
    std::string previous_upload{};  ///< The hash of the upload before it, or an empty string.
    std::string message{};
    std::string uploader_name{};
    uint64_t people = 0;  ///< The number of people whose amount is not zero.
    uint256 total{};
    uint64_t problems = 0;
    uint64_t uploaded_ms = 0;
    std::string proposal_id{};  ///< The open proposal to pay the batch, or an empty string.
    uint64_t pending = 0;       ///< The number of lines that wait for the ledger.
    bool is_confirmed = false;  ///< True if the latest upload has been confirmed or approved.
    State state = State::ready;
};
/// Returns the name of a state, as the API shows it.
[[nodiscard]] std::string_view to_string(PayrollBatch::State state) noexcept;

/// Returns the ID of the batch with this name, whether or not it exists. Names that differ only in
/// ASCII case, character width or repeated spaces have the same ID. Fails for an invalid name.
[[nodiscard]] Outcome<std::string> payroll_batch_id(std::string_view name);

/// Returns the batch with this ID, if it exists, without reading its lines.
[[nodiscard]] Outcome<std::optional<PayrollBatch>> find_payroll_batch(sql::Database& database,
                                                                      const std::string& id);
/// Returns up to `limit` batches, most recently uploaded first, after skipping `offset` of them.
[[nodiscard]] Outcome<std::vector<PayrollBatch>> list_payroll_batches(sql::Database& database,
                                                                      int64_t limit,
                                                                      int64_t offset);

/// A line of a batch, compared with the batch's payments and its previous upload.
struct PayrollResult : PayrollLine {
    /// `skipped`: the amount is zero. `removed`: only an earlier upload names the person.
    enum class State { invalid, skipped, ready, sending, done, failed, removed };

    State state = State::ready;
    uint256 paid{};     ///< What the batch has paid the person, including pending payments.
    Message failure{};  ///< Why the last payment failed or is delayed.
    std::string transaction{};
    uint64_t attempts = 0;  ///< The number of earlier attempts to pay the person.
    /// True if two administrators approved this amount for the person, and the payment failed.
    bool is_approved = false;
    /// True if only the ledger has the payment, because a database restore has lost it.
    bool is_recovered = false;
    std::optional<uint256> previous{};  ///< The person's amount in the previous upload.
    /// "added", "changed" or "removed" compared with the previous upload, or else empty.
    std::string_view change{};

    /// Returns true if confirming the batch pays this line.
    [[nodiscard]] bool is_due() const { return state == State::ready || state == State::failed; }
    /// Returns true if the person has been paid another amount than the file now states.
    [[nodiscard]] bool conflicts() const { return !paid.is_zero() && paid != amount; }
};
/// Returns the name of a state, as the API shows it.
[[nodiscard]] std::string_view to_string(PayrollResult::State state) noexcept;

/// Compares lines with the payments of a batch, which need not be stored yet. Appends the people
/// whom only the batch's previous upload or its payments name. Merged accounts count as one person.
[[nodiscard]] Outcome<std::vector<PayrollResult>> compare_payroll(sql::Database& database,
                                                                  const PayrollBatch& batch,
                                                                  std::vector<PayrollLine> lines);
/// Returns the result of compare_payroll() for the batch's latest upload.
[[nodiscard]] Outcome<std::vector<PayrollResult>> read_payroll_results(sql::Database& database,
                                                                       const PayrollBatch& batch);

/// The sums of a batch's results.
struct PayrollTotals {
    uint64_t due_people = 0;  ///< The number of people whom a confirmation would pay.
    uint256 due{};
    bool is_approved = true;   ///< True if every due line has already been approved.
    uint64_t paid_people = 0;  ///< The number of people whose payment the ledger has confirmed.
    uint256 paid{};
    uint64_t failed = 0;
    uint64_t conflicts = 0;
    uint64_t differences = 0;  ///< The number of changes since the previous upload.
};
[[nodiscard]] PayrollTotals sum_payroll(std::span<const PayrollResult> results);

}  // namespace otento::payroll
