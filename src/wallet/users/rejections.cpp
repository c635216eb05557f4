#include <wallet/users/rejections.hpp>

#include <wallet/store/metadata.hpp>

#include <algorithm>

namespace otento::users {
namespace {

using store::now_ms;

constexpr int64_t HOUR_MS = 3'600'000;

/// A reason for rejecting an API request, with its key in the database and its text for auditors.
struct ReasonText {
    RejectionReason reason;
    /// The text that identifies the rejection reason in the database table `incidents`. It must
    /// never change, because counts from different releases are only added up if this text is
    /// equal.
    std::string_view stored_key;
    /// The rejection reason as auditors see it. Later releases may reword it.
    Message (*description)();
};

// The first string of each entry is a database key that must not be reworded. Auditors see only the
// second.
constexpr ReasonText REASONS[] = {
    {RejectionReason::invalid_session,
     "a session that has ended, or of somebody who is switched off", msg::rejected_session},
    {RejectionReason::invalid_api_token, "a program's token that was revoked, or never made",
     msg::rejected_api_token},
    {RejectionReason::invalid_provider_token, "a token of the provider that is not good here",
     msg::rejected_provider_token},
    {RejectionReason::disabled_user_login, "a log-in by somebody who is switched off",
     msg::rejected_disabled_user},
    {RejectionReason::role_not_allowed, "a call that the role does not allow", msg::rejected_role},
    {RejectionReason::scope_not_allowed, "a call that a program's token does not allow",
     msg::rejected_scope},
    {RejectionReason::invalid_csrf_token, "a call without the page's own header",
     msg::rejected_csrf},
    {RejectionReason::foreign_payment, "a look at somebody else's payment",
     msg::rejected_foreign_payment},
    {RejectionReason::invalid_chat_signature, "a chat command that the chat service did not sign",
     msg::rejected_chat_signature},
    {RejectionReason::invalid_login_state, "a return from the provider that was not begun here",
     msg::rejected_login_state},
    {RejectionReason::invalid_login_code, "a return from the provider that it does not vouch for",
     msg::rejected_login},
    {RejectionReason::login_not_allowed, "login not allowed", msg::rejected_email},
    {RejectionReason::rate_limited, "rate limited", msg::rejected_rate},
};

constexpr std::string_view COUNT_REJECTION = R"(
    INSERT INTO incidents(hour, what, person, count, last_ms) VALUES ($1, $2, $3, $5, $4)
    ON CONFLICT (hour, what, person)
    DO UPDATE SET count = incidents.count + excluded.count, last_ms = excluded.last_ms)";

constexpr std::string_view SELECT_REJECTIONS = R"(
    SELECT i.what, p.name, i.count, i.last_ms
    FROM incidents i LEFT JOIN people p ON p.id = i.person
    ORDER BY i.last_ms DESC, i.what LIMIT $1)";

/// Returns the description of a stored reason. A key that a newer release wrote is returned as is.
Message describe_reason(const std::string& stored_key) {
    const auto found = std::ranges::find(REASONS, stored_key, &ReasonText::stored_key);
    return found == std::end(REASONS) ? Message(stored_key) : found->description();
}

}  // namespace

Outcome<void> record_rejection(sql::Database& database, RejectionReason reason,
                               const std::string& user_id, int64_t count) {
    const auto text = std::ranges::find(REASONS, reason, &ReasonText::reason);
    ASSERT(text != std::end(REASONS));
    const auto now = static_cast<int64_t>(now_ms());
    TRY_VOID(database.run(COUNT_REJECTION,
                          {now / HOUR_MS, std::string(text->stored_key), user_id, now, count}));
    return {};
}

Outcome<std::vector<Rejection>> list_rejections(sql::Database& database, int64_t limit) {
    TRY(const auto rows, database.run(SELECT_REJECTIONS, {limit}));
    std::vector<Rejection> out;
    for (const sql::Row& row : rows) {
        out.push_back({.description = describe_reason(row.text("what")),
                       .user_name = row.text("name"),
                       .count = row.natural("count"),
                       .last_ms = row.natural("last_ms")});
    }
    return out;
}

}  // namespace otento::users
