#include <wallet/api/responses.hpp>

#include <common/base/hex.hpp>
#include <wallet/users/images.hpp>

#include <fmt/format.h>

#include <algorithm>

namespace otento::api {

using payments::Payment;

Output& user_fields(Output& out, const users::User& user) {
    const bool is_open = out.viewer.sees_details || user.id == out.viewer.id;
    const users::User& shown = is_open ? user : without_unverified_email(user);
    out.field("id", user.id).field("name", shown.name).field("email", shown.email);
    out.field("emailVerified", user.email_trusted);
    out.field("role", OneOf{to_string(user.role), "user|auditor|admin"});
    out.field("roleSource", user.role == users::Role::user ? "" : to_string(user.role_source));
    out.field("active", user.active);
    out.field("address", is_open || out.viewer.sees_addresses ? to_hex0x(user.address) : "");
    out.field("mergedInto", user.merged_into).field("department", user.department);
    out.field("reading", user.reading, "The pronunciation of the name");
    return out.field("picture", users::image_url(user.picture), "A path, or empty");
}

users::User without_unverified_email(users::User user) {
    if (!user.email_trusted) {
        user.name = users::colleague_name(user);
        user.email.clear();
    }
    return user;
}

void describe(Output& out, const users::User& user, const std::optional<std::string>& next) {
    user_fields(out, user).type("Person");
    out.optional("next", next, "On the last user of a page, the cursor of the next page");
}

Output& payment_state_fields(Output& out, Payment::State state, const Message& failure) {
    const bool waits = state == Payment::State::sending;
    const bool needs_reason = waits && failure.empty() && out.viewer.outbox != nullptr;
    out.field("state", OneOf{to_string(state), PAYMENT_STATES}).pending(waits);
    return out.field("failure",
                     needs_reason ? waiting_reason(out.viewer.outbox->status()) : failure,
                     "Why the payment has failed or still waits");
}

void describe(Output& out, const Payment& payment) {
    out.type("Payment", "While its state is sending, repeat the request with the same key");
    out.field("id", payment.id)
        .field("kind", to_string(payment.kind))
        .field("to", payment.receiver);
    out.field("amount", payment.amount).field("category", payment.category);
    payment_state_fields(out.field("message", payment.note), payment.state, payment.failure);
    out.field("transaction", payment.transaction).field("block", payment.block);
    out.field("atMs", payment.created_ms);
}

void describe(Output& out, const Progress& progress) {
    out.type("Progress", "The state proposed means that a second administrator must approve");
    out.pending(progress.state == "sending" || progress.state == "proposed");
    out.field("state", OneOf{progress.state, "sending|done|failed|proposed|merged"});
    out.optional("id", progress.id, "The ID of the proposal or post");
    out.optional("failure", progress.failure, "Why the operation is not done");
}

void describe(Output& out, const Nothing&) {
    out.type("Nothing");
}

void describe(Output& out, const NewToken& token) {
    out.type("NewToken").field("token", token.token, "It cannot be retrieved again");
}

const Payment& deciding_payment(std::span<const Payment> all) {
    for (const Payment::State state : {Payment::State::sending, Payment::State::failed}) {
        if (const auto found = std::ranges::find(all, state, &Payment::state); found != all.end()) {
            return *found;
        }
    }
    return all.back();
}

Outcome<Payment> read_deciding_payment(sql::Database& database, std::vector<std::string>& ids) {
    std::vector<Payment> read;
    for (size_t next = 0; next < ids.size();) {
        TRY(auto payment, payments::find_payment(database, ids[next]));
        if (!payment) {
            return fail(INTERNAL_ERROR, msg::payment_missing());
        }
        const Payment::State state = read.emplace_back(*std::move(payment)).state;
        if (state == Payment::State::sending) {
            break;
        }
        if (state == Payment::State::done && next == 0 && ids.size() > 1) {
            ids.erase(ids.begin());
        } else {
            ++next;
        }
    }
    return deciding_payment(read);
}

Sent<Payment> await_payments(const Request& request, std::vector<std::string> ids) {
    return request.await<Payment>([ids = std::move(ids)](sql::Database& database) mutable {
        return read_deciding_payment(database, ids);
    });
}

Progress progress_of(const approvals::Submission& submission) {
    return submission.proposal_id.empty()
               ? Progress{}
               : Progress{"proposed", submission.proposal_id, msg::needs_approval()};
}

Progress progress_of(std::span<const Payment> all, const payments::Outbox& outbox,
                     std::optional<std::string> id) {
    const Payment shown =
        all.empty() ? Payment{.state = Payment::State::done} : deciding_payment(all);
    const bool needs_reason = shown.state == Payment::State::sending && shown.failure.empty();
    return {to_string(shown.state), std::move(id),
            needs_reason ? waiting_reason(outbox.status()) : shown.failure};
}

Operation respond_to_submission(const Request& request, const approvals::Submission& submission) {
    if (submission.payment_ids.empty()) {
        return request.send(progress_of(submission));
    }
    return await_payments(request, submission.payment_ids);
}

net::HttpResponse download(std::string body, std::string_view content_type,
                           std::string_view file_name) {
    net::HttpResponse out = json(std::move(body));
    out.content_type = fmt::format("{}; charset=utf-8", content_type);
    out.headers.emplace_back("Content-Disposition",
                             fmt::format("attachment; filename=\"{}\"", file_name));
    return out;
}

net::HttpResponse csv_download(const money::Table& table, std::string_view file_name) {
    return download(money::write_csv(table), "text/csv", file_name);
}

}  // namespace otento::api
