// The audit log of administrator actions. The database rejects changes to its rows.
#pragma once

#include <wallet/approvals/admin_context.hpp>
#include <wallet/approvals/admin_operations.hpp>

namespace otento::approvals {

// The names of the actions that are not a payment's Kind, as they are stored and shown in the API.
inline constexpr const char* LIMIT_ACTION = "limit";
inline constexpr const char* PAYROLL_ACTION = "payroll";
inline constexpr const char* UPLOAD_ACTION = "upload";
inline constexpr const char* IMPORT_ACTION = "import";

/// What an administrator does, or proposes to do.
struct Action {
    std::string kind{};     ///< The name of a payment's Kind, or one of the *_ACTION constants.
    std::string user_id{};  ///< The user whose coins are minted or burned.
    /// The amount of a mint or burn, each user's allowance, a payroll's total or the new limit.
    uint256 amount{};
    uint64_t recipients = 0;  ///< The number of people in a payroll, an import or an allowance.
    std::string note{};       ///< The message of a mint or burn, or the name of a payroll batch.
    /// For a kind that another module defines, the words that follow "proposed to".
    Message description{};
    /// For such a kind, the parameters that an approval needs. Only proposals store them.
    std::map<std::string, std::string> details{};

    /// Returns the number of coins that the action creates, removes or allows users to create.
    [[nodiscard]] uint256 total() const;
};

/// An administrator's part in an action. `did` means that they acted alone.
enum class Step { did, proposed, approved, withdrew };

/// A new entry for the audit log.
struct AuditRecord {
    Action action{};
    Step step = Step::did;
    std::string proposer_id{};  ///< For an approval or withdrawal, who proposed the action.
    /// Identifies the request, so that find_earlier_result() recognizes a repeat. May be empty.
    std::string request_id{};
    bool counts_against_limit = false;
    std::span<const AdminOperation> operations{};  ///< The contract calls that carry it out.
};
/// Returns the description of an action, such as "start a new bonus period".
[[nodiscard]] Outcome<Message> describe_action(const AdminContext& context, const Action& action);
/// Returns "Name (address)", which tells namesakes apart, or the ID if no user has it.
[[nodiscard]] Outcome<std::string> user_label(sql::Database& database, const std::string& id);

/// Returns `text`, followed by the labels of the first 50 distinct users in square brackets.
[[nodiscard]] Outcome<Message> with_user_labels(sql::Database& database, const Message& text,
                                                std::span<const std::string> user_ids);

/// Appends an action of the context's administrator to the audit log, and returns the event's ID.
[[nodiscard]] Outcome<std::string> record_action(const AdminContext& context,
                                                 const AuditRecord& record);
/// Appends an action by `admin` that is complete and has only a description.
[[nodiscard]] Outcome<void> record_audit_event(sql::Database& database, const User& admin,
                                               const Message& description);

/// Returns the payments of the action that was carried out for this request ID, if there is one.
[[nodiscard]] Outcome<std::optional<Submission>> find_earlier_result(sql::Database& database,
                                                                     const std::string& request_id);

/// Returns the kind of the action that was carried out for this request ID, or an empty string.
[[nodiscard]] Outcome<std::string> find_action_kind(sql::Database& database,
                                                    const std::string& request_id);

/// One administrator action in the audit log.
struct AuditEvent {
    std::string cursor{};  ///< The event's position, for AuditQuery::before.
    std::string admin_name{};
    std::string admin_email{};
    Message description{};  ///< A description with names and the outcome.
    uint64_t at_ms = 0;     ///< The time of the action in Unix milliseconds.
    Action action{};        ///< Its kind is empty if the event has only a description.
    std::string step{};     ///< The name of a Step, or empty.
    std::string proposer_name{};
    std::string user_name{};  ///< The name of the user in `action`.
    std::string user_email{};
    /// "sending", "done" or "failed" from the ledger, or empty if the event has no transactions.
    std::string outcome{};
    uint64_t operations = 0;  ///< The number of the event's transactions.
    Unconfirmed unconfirmed{};
};

/// Selects audit events.
struct AuditQuery {
    std::string text{};    ///< Text that a name, an address or the description must contain.
    std::string before{};  ///< The cursor of the last event of the previous page.
};
/// Returns up to `limit` audit events, newest first.
[[nodiscard]] Outcome<std::vector<AuditEvent>> list_audit_events(sql::Database& database,
                                                                 int64_t limit,
                                                                 const AuditQuery& query = {});

}  // namespace otento::approvals
