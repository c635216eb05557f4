// The response types that the routes of several modules share.
#pragma once

#include <wallet/api/routes.hpp>
#include <wallet/money/csv.hpp>
#include <wallet/store/page.hpp>

namespace otento::api {

/// Adds a user's fields. Colleagues see neither an unverified email address nor, unless the
/// operator allows it, the ledger address.
Output& user_fields(Output& out, const users::User& user);
/// Returns a user without an address that is unverified, and so could attract others' payments.
[[nodiscard]] users::User without_unverified_email(users::User user);
/// @param next  For the last user of a page, the cursor of the next page.
void describe(Output& out, const users::User& user, const std::optional<std::string>& next = {});

inline constexpr std::string_view PAYMENT_STATES = "sending|done|failed";
/// Adds the fields `state` and `failure` of a payment, with the reason why a pending one waits.
Output& payment_state_fields(Output& out, payments::Payment::State state, const Message& failure);
void describe(Output& out, const payments::Payment& payment);

/// The result of an operation that has no other response.
struct Progress {
    std::string_view state = "done";
    std::optional<std::string> id{};
    std::optional<Message> failure{};
};
void describe(Output& out, const Progress& progress);

struct Nothing {};
void describe(Output& out, const Nothing& nothing);

/// A secret that the wallet shows only once.
struct NewToken {
    std::string token{};
};
void describe(Output& out, const NewToken& token);

template <typename Item>
void describe(Output& out, const store::Page<Item>& page) {
    out.field("items", page.items).type(out.field_type() + "Page");
    out.field("next", page.next, "The value of 'after' for the next page; empty on the last one");
}

/// Wraps each item in the type that describes it.
template <typename View, typename Item>
[[nodiscard]] std::vector<View> views_of(std::vector<Item> items) {
    std::vector<View> out;
    for (Item& item : items) {
        out.push_back(View{std::move(item)});
    }
    return out;
}

/// Returns the first pending payment, or else the first that failed, or else the last.
[[nodiscard]] const payments::Payment& deciding_payment(std::span<const payments::Payment> all);
/// Like deciding_payment(), for stored payments. It removes the leading IDs whose payments are
/// done, so that a repeated call reads less.
[[nodiscard]] Outcome<payments::Payment> read_deciding_payment(sql::Database& database,
                                                               std::vector<std::string>& ids);
/// Responds with the deciding payment once it has finished, or after PAYMENT_WAIT_MS.
[[nodiscard]] Sent<payments::Payment> await_payments(const Request& request,
                                                     std::vector<std::string> ids);

/// Returns the response to an operation without payments: its proposal, or the state `done`.
[[nodiscard]] Progress progress_of(const approvals::Submission& submission);
/// Returns the state of the deciding payment, or `done` if there is none.
[[nodiscard]] Progress progress_of(std::span<const payments::Payment> all,
                                   const payments::Outbox& outbox,
                                   std::optional<std::string> id = {});
/// The response to an administrator operation: its payment, or else the result of progress_of().
using Operation = Sent<payments::Payment, Progress>;
[[nodiscard]] Operation respond_to_submission(const Request& request,
                                              const approvals::Submission& submission);

/// Returns a response that makes the browser save a file. `file_name` must be plain ASCII.
[[nodiscard]] net::HttpResponse download(std::string body, std::string_view content_type,
                                         std::string_view file_name);
[[nodiscard]] net::HttpResponse csv_download(const money::Table& table, std::string_view file_name);

}  // namespace otento::api
