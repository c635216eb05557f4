#include <wallet/approvals/approvals.hpp>

#include <common/base/hex.hpp>
#include <common/crypto/keccak.hpp>
#include <wallet/payments/idempotency_key.hpp>

#include <fmt/format.h>

#include <algorithm>

namespace otento::approvals {
namespace {

using payments::Payment;
using users::TREASURY_ID;

/// Returns the idempotency key of the allowances that start with this user.
std::string key_of_part(const std::string& key, const std::string& first_user_id) {
    const std::string out = key + " " + first_user_id;
    return out.size() <= payments::IDEMPOTENCY_KEY_BYTES_MAX
               ? out
               : to_hex(crypto::keccak256(bytes_of(out)));
}

/// Sets the number of an allowance's recipients, and a description that names them.
Outcome<void> set_recipients(const AdminContext& context, Action& action,
                             std::span<const std::string> user_ids) {
    action.recipients = user_ids.size();
    if (action.kind == to_string(Kind::grant)) {
        action.description = {};
        TRY(const Message summary, describe_action(context, action));
        TRY(action.description, with_user_labels(context.database, summary, user_ids));
    }
    return {};
}

/// Returns the payment requests for an action: one, or one for every RECIPIENTS_MAX allowances.
std::vector<PaymentRequest> requests_for(Kind kind, const Action& action,
                                         std::span<const std::string> user_ids,
                                         const std::string& key, bool shared_by_admins) {
    std::vector<PaymentRequest> out;
    do {
        const auto part =
            user_ids.first(std::min<size_t>(user_ids.size(), payments::RECIPIENTS_MAX));
        user_ids = user_ids.subspan(part.size());
        out.push_back(
            {.kind = kind,
             .users = {part.begin(), part.end()},
             .amount = action.amount,
             .note = action.note,
             .idempotency_key = kind == Kind::grant ? key_of_part(key, part.front()) : key,
             .shared_by_admins = shared_by_admins});
    } while (!user_ids.empty());
    return out;
}

/// Returns the requests of an approved proposal. Their keys are derived from the proposal's ID and
/// shared by all administrators, so a mint or burn executes once even after a database restore.
std::vector<PaymentRequest> requests_for_proposal(Kind kind, const Action& action,
                                                  std::span<const std::string> user_ids,
                                                  const std::string& id) {
    return requests_for(kind, action, user_ids, "proposal " + id, true);
}

/// Removes the requests that already have a payment, and returns the IDs of those payments.
Outcome<std::vector<std::string>> take_existing(const AdminContext& context,
                                                std::vector<PaymentRequest>& requests) {
    std::vector<std::string> out;
    std::vector<PaymentRequest> missing;
    for (PaymentRequest& request : requests) {
        TRY(const auto payment,
            payments::find_by_idempotency_key(context.database, context.admin, request));
        if (payment) {
            out.push_back(payment->id);
        } else {
            missing.push_back(std::move(request));
        }
    }
    requests = std::move(missing);
    return out;
}

/// Creates the payments of an action and records it in the audit log.
Outcome<Submission> carry_out(const AdminContext& context, std::span<const PaymentRequest> requests,
                              AuditRecord record) {
    TRY(const auto created,
        payments::create_treasury_payments(context.database, context.signer, context.coin,
                                           context.admin, requests));
    Submission out;
    std::vector<AdminOperation> operations;
    for (size_t i = 0; i < created.size(); ++i) {
        if (created[i].state == Payment::State::sending) {
            TRY_VOID(on_admin_payment.run(context.database, requests[i]));
        }
        out.payment_ids.push_back(created[i].id);
        operations.push_back({.position = i,
                              .amount = requests[i].amount * uint256(requests[i].users.size()),
                              .payment_id = created[i].id});
    }
    record.operations = operations;
    TRY_VOID(record_action(context, record));
    return out;
}

/// Checks what creating the payments would check, so that no proposal is impossible to approve.
Outcome<void> validate_proposal(sql::Database& database, Kind kind, const Action& action,
                                std::span<const std::string> user_ids) {
    TRY_VOID(validate_message(action.note));
    for (const std::string& id : user_ids) {
        TRY(const auto user, users::find_user(database, id));
        if (!user || id == TREASURY_ID || (!user->active && kind != Kind::burn)) {
            return fail(USER_NOT_FOUND, msg::recipient_not_found());
        }
    }
    return {};
}

Outcome<Submission> approve_allowances(const AdminContext& context, AuditRecord record) {
    TRY(const auto proposed, proposal_recipients(context.database, record.request_id));
    std::vector<std::string> active;
    for (const std::string& id : proposed) {
        TRY(const auto user, users::find_user(context.database, id));
        if (user && user->active) {
            active.push_back(id);
        }
    }
    if (active.empty()) {
        return fail(USER_NOT_FOUND, msg::recipients_disabled());
    }
    TRY_VOID(set_recipients(context, record.action, active));
    return carry_out(context,
                     requests_for_proposal(Kind::grant, record.action, active, record.request_id),
                     record);
}

Outcome<Submission> carry_out_proposal(const AdminContext& context, const Proposal& proposal,
                                       const ProposalHandler& other_kinds) {
    const Action& action = proposal.action;
    const AuditRecord record{.action = action,
                             .step = Step::approved,
                             .proposer_id = proposal.proposer_id,
                             .request_id = proposal.id};
    if (action.kind == LIMIT_ACTION) {
        TRY_VOID(store::write_metadata(context.database, store::APPROVAL_LIMIT_KEY,
                                       action.amount.to_decimal()));
        TRY_VOID(record_action(context, record));
        return Submission{};
    }
    if (action.kind == to_string(Kind::grant)) {
        return approve_allowances(context, record);
    }
    if (action.kind != to_string(Kind::mint) && action.kind != to_string(Kind::burn)) {
        return other_kinds ? other_kinds(record) : Err(unknown_proposal_kind());
    }
    const Kind kind = action.kind == to_string(Kind::mint) ? Kind::mint : Kind::burn;
    return carry_out(
        context, requests_for_proposal(kind, action, {&action.user_id, 1}, proposal.id), record);
}

}  // namespace

Error unknown_proposal_kind() {
    return Error(PROPOSAL_NOT_FOUND, msg::proposal_kind_unknown());
}

std::string make_request_id(const AdminContext& context, const Action& action,
                            std::string_view selection) {
    if (context.idempotency_key.empty()) {
        return store::new_id();
    }
    const Hash hash = crypto::keccak256(bytes_of(fmt::format(
        "{}\n{}\n{}\n{}\n{}{}{}", context.admin.id, context.idempotency_key, action.kind,
        action.amount.to_decimal(), selection, action.note.empty() ? "" : "\n", action.note)));
    return to_hex(BytesView(hash).first(16));
}

Outcome<std::optional<Submission>> find_repeated_request(sql::Database& database,
                                                         const std::string& id) {
    TRY(const auto proposal, find_proposal(database, id));
    if (proposal) {
        return std::optional(Submission{.proposal_id = id});
    }
    return find_earlier_result(database, id);
}

Outcome<Submission> submit_or_propose(const AdminContext& context, Kind kind, Action action,
                                      std::span<const std::string> user_ids,
                                      std::string_view selection) {
    action.kind = to_string(kind);
    const std::string id = make_request_id(context, action, selection);
    return transact_as_admin(context.database, [&]() -> Outcome<Submission> {
        TRY(const auto repeated, find_repeated_request(context.database, id));
        if (repeated) {
            return *repeated;
        }
        // Earlier releases left no request ID in the audit log, so look for their payments too.
        auto approved = requests_for_proposal(kind, action, user_ids, id);
        auto requests = requests_for(kind, action, user_ids, context.idempotency_key, false);
        TRY(const auto approved_ids, take_existing(context, approved));
        TRY(const auto existing_ids, take_existing(context, requests));
        if (approved.empty() || requests.empty()) {
            return Submission{.payment_ids = approved.empty() ? approved_ids : existing_ids};
        }
        std::vector<std::string> recipients;
        for (const PaymentRequest& request : requests) {
            recipients.insert(recipients.end(), request.users.begin(), request.users.end());
        }
        TRY_VOID(set_recipients(context, action, recipients));
        TRY(const Clearance clearance, clear_supply_change(context, action.total()));
        if (clearance == Clearance::proposal) {
            TRY_VOID(validate_proposal(context.database, kind, action, recipients));
            return store_proposal(context, id, action, recipients);
        }
        return carry_out(context, requests,
                         {.action = action,
                          .request_id = id,
                          .counts_against_limit = clearance == Clearance::counted});
    });
}

Outcome<Submission> set_approval_limit(const AdminContext& context, const uint256& limit) {
    const Action action{.kind = LIMIT_ACTION, .amount = limit};
    const std::string id = make_request_id(context, action, {});
    return transact_as_admin(context.database, [&]() -> Outcome<Submission> {
        TRY(const auto repeated, find_repeated_request(context.database, id));
        if (repeated) {
            return *repeated;
        }
        TRY(const bool is_not_raised, is_within_approval_limit(context.database, limit));
        if (!is_not_raised) {
            // Without approval, one administrator could bypass the limit by raising it.
            return store_proposal(context, id, action);
        }
        TRY_VOID(
            store::write_metadata(context.database, store::APPROVAL_LIMIT_KEY, limit.to_decimal()));
        TRY_VOID(record_action(context, {.action = action, .request_id = id}));
        return Submission{};
    });
}

Outcome<Submission> approve_proposal(const AdminContext& context, const std::string& id,
                                     const ProposalHandler& other_kinds) {
    // Read the proposal before waiting for the lock. An administrator who approves it at the same
    // time as another one then gets that result instead of an error.
    TRY(const auto seen, find_proposal(context.database, id));
    return transact_as_admin(context.database, [&]() -> Outcome<Submission> {
        TRY(const auto proposal, find_proposal(context.database, id));
        if (!proposal) {
            const bool may_be_repeat = seen || (!id.empty() && !context.idempotency_key.empty());
            TRY(auto earlier, may_be_repeat ? find_earlier_result(context.database, id)
                                            : std::optional<Submission>{});
            if (earlier) {
                return *std::move(earlier);
            }
            return fail(PROPOSAL_NOT_FOUND, msg::proposal_not_found());
        }
        TRY_VOID(check_approver(context.database, proposal->proposer_id, context.admin));
        TRY(Submission out, carry_out_proposal(context, *proposal, other_kinds));
        if (out.proposal_id.empty()) {
            TRY_VOID(delete_proposal(context.database, id));
        }
        return out;
    });
}

}  // namespace otento::approvals
