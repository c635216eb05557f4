#include <wallet/treasury/reversals.hpp>

#include <common/base/hex.hpp>
#include <common/crypto/keccak.hpp>
#include <ledger/types/transaction.hpp>
#include <wallet/approvals/approvals.hpp>
#include <wallet/payments/contract_calls.hpp>
#include <wallet/store/events.hpp>
#include <wallet/treasury/error_codes.hpp>

#include <fmt/format.h>

#include <set>

namespace otento::treasury {
namespace {

using payments::Payment;

/// The size of the call data of a bonus that has no reference, as earlier releases sent it.
constexpr size_t PLAIN_BONUS_BYTES = 4 + 4 * Hash::SIZE;

constexpr std::string_view SELECT_REVERSIBLE_ENTRY = R"(
    SELECT e.kind, e.sender, e.receiver, e.amount, t.raw, t.category
    FROM (SELECT block, raw, category FROM payments WHERE tx = $1
          UNION ALL SELECT block, raw, '' FROM lost_transactions WHERE tx = $1 LIMIT 1) t
    CROSS JOIN entries e WHERE e.block = t.block AND e.tx = $1 AND e.kind <> 'made')";

constexpr std::string_view SELECT_EARLIER_REVERSAL = R"(
    SELECT r.attempt, p.state FROM reversals r CROSS JOIN payments p
    WHERE r.original = $1 AND p.id = r.payment)";

constexpr std::string_view INSERT_REVERSAL = R"(
    INSERT INTO reversals(tx, state, reason, original, attempt, payment, person, sender, receiver, amount)
    VALUES ($1, 'sending', $2, $3, $4, $5, $6, $7, $8, $9))";

// The second part finds the reversals that a ledger restore has undone.
constexpr std::string_view SELECT_CHANGED_REVERSALS = R"(
    SELECT r.payment FROM reversals r CROSS JOIN payments p
    WHERE r.state = 'sending' AND p.id = r.payment AND p.state || '' <> 'sending'
    UNION
    SELECT r.payment FROM payments p CROSS JOIN reversals r
    WHERE p.category = 'reversal' AND p.kind <> 'bonus' AND p.state <> 'done'
      AND r.payment = p.id AND r.state <> p.state)";

constexpr std::string_view UPDATE_REVERSAL = R"(
    UPDATE reversals SET state = (SELECT state FROM payments WHERE id = $1) WHERE payment = $1
    RETURNING state, original, tx, reason, person, sender, receiver, amount)";

/// Returns the user who owns an address, or the account into which that user was merged.
Outcome<std::optional<User>> owner_of_address(sql::Database& database, const std::string& address) {
    TRY(const auto rows,
        database.run("SELECT id, merged_into FROM people WHERE address = $1", {address}));
    if (rows.empty() || rows[0].text("id") == users::TREASURY_ID) {
        return std::optional<User>{};
    }
    return users::find_user(
        database, rows[0].text(rows[0].text("merged_into").empty() ? "id" : "merged_into"));
}

/// Returns a key for the payment in a row of SELECT_REVERSIBLE_ENTRY, which users cannot predict.
/// It is derived from the payment's reference, and its input format must not change.
std::string identify_original(const AdminContext& context, const std::string& transaction,
                              const sql::Row& entry) {
    const Bytes raw = from_hex(entry.text("raw")).value_or(Bytes{});
    const Bytes data = types::decode_transaction(raw).value_or(types::Transaction{}).data;
    const size_t plain_bytes =
        entry.text("kind") == "bonus" ? PLAIN_BONUS_BYTES : 4 + 2 * Hash::SIZE;
    const std::string identity =
        data.size() > plain_bytes ? payments::reference_in(data) : transaction;
    return to_hex(crypto::keccak256(bytes_of(fmt::format(
        "reversal\n{}\n{}\n{}", context.coin.reference_secret, entry.text("sender"), identity))));
}

/// Returns the request for the next attempt. Both users must be known.
payments::PaymentRequest reversal_request(const Reversal& reversal, const std::string& reason) {
    const bool is_bonus = reversal.kind == "bonus";
    return {
        .kind = is_bonus ? payments::Kind::burn : payments::Kind::transfer,
        .users = {is_bonus ? reversal.to->id : reversal.from->id},
        .amount = reversal.amount,
        .category = std::string(payments::REVERSAL_CATEGORY),
        .note = reason,
        .idempotency_key = fmt::format("reversal {}#{}", reversal.original, reversal.attempts + 1),
        .shared_by_admins = true};
}

Outcome<bool> is_reversal_lost(const AdminContext& context, const Reversal& reversal) {
    TRY(const auto treasury, users::find_user(context.database, users::TREASURY_ID));
    const bool is_bonus = reversal.kind == "bonus";
    const payments::ContractCall call{
        .sender = is_bonus ? treasury.value_or(User{}).address : reversal.to->address,
        .data = payments::encode_contract_call(context.coin, context.admin,
                                               reversal_request(reversal, ""), {Address{}}, "")};
    TRY(const auto lost, payments::find_lost_transactions(context.database, {&call, 1}));
    return lost[0].has_value();
}

Error lacks_coins(const AdminContext& context, const Reversal& reversal, const uint256& available) {
    return Error(REVERSAL_NOT_POSSIBLE,
                 msg::reversal_lacks_funds({.left = with_symbol(context.coin, available),
                                            .needed = with_symbol(context.coin, reversal.amount)}));
}

/// Sets the fields that depend on earlier attempts and on the two accounts.
Outcome<void> check_reversal(const AdminContext& context, Reversal& out) {
    TRY(const auto earlier, context.database.run(SELECT_EARLIER_REVERSAL, {out.original}));
    const std::string state = earlier.empty() ? "" : earlier[0].text("state");
    out.attempts = earlier.empty() ? 0 : earlier[0].number("attempt");
    if (state == to_string(Payment::State::sending)) {
        out.problem = Error(ALREADY_REVERSED, msg::being_reversed());
        return {};
    }
    if (state != to_string(Payment::State::done)) {
        TRY(out.lost, is_reversal_lost(context, out));
    }
    out.reversed = out.lost || state == to_string(Payment::State::done);
    TRY(const uint256 available, read_available(context.database, *out.to));
    if (out.reversed) {
        out.problem = Error(ALREADY_REVERSED, msg::already_reversed());
    } else if (out.kind == "transfer" && out.from->id == out.to->id) {
        out.problem = Error(REVERSAL_NOT_POSSIBLE, msg::reversal_same_user());
    } else if (out.kind == "transfer" && !out.from->active) {
        out.problem = Error(REVERSAL_NOT_POSSIBLE, msg::reversal_sender_disabled());
    } else if (available < out.amount) {
        out.problem = lacks_coins(context, out, available);
    }
    return {};
}

/// Returns the reversals that a request has to create, or the first problem.
Outcome<std::vector<Reversal>> plan_reversals(const AdminContext& context,
                                              std::span<const std::string> transactions) {
    std::vector<Reversal> out;
    std::optional<Error> skipped;
    std::set<std::string> seen;
    std::map<std::string, uint256> taken;
    for (const std::string& transaction : transactions) {
        TRY(Reversal one, preview_reversal(context, transaction));
        if (one.problem && one.problem->code != ALREADY_REVERSED) {
            return Err(*one.problem);
        }
        // A lost reversal is recorded again, unless its recipient has been disabled since.
        if (one.problem && !(one.lost && (one.kind == "bonus" || one.from->active))) {
            skipped = one.problem;
            continue;
        }
        if (!seen.insert(one.original).second) {
            continue;
        }
        if (!one.lost) {
            TRY(const uint256 available, read_available(context.database, *one.to));
            uint256& sum = taken[one.to->id];
            if (available < sum + one.amount) {
                return Err(lacks_coins(context, one, available - std::min(sum, available)));
            }
            sum = sum + one.amount;
        }
        out.push_back(std::move(one));
    }
    if (out.empty() && skipped) {
        return Err(*skipped);
    }
    return out;
}

Outcome<approvals::Action> reversal_action(const AdminContext& context,
                                           const std::vector<Reversal>& reversals,
                                           const std::string& reason) {
    approvals::Action out{.kind = REVERSAL_ACTION, .recipients = reversals.size(), .note = reason};
    std::string& hashes = out.details["transactions"];
    std::vector<std::string> parties;
    for (const Reversal& one : reversals) {
        parties.insert(parties.end(), {one.from->id, one.to->id});
        out.amount = out.amount + one.amount;
        hashes += (hashes.empty() ? "" : " ") + one.transaction;
    }
    const std::string amount = with_symbol(context.coin, out.amount);
    if (reversals.size() != 1) {
        const Message summary =
            msg::reverse_payments({.amount = amount, .count = reversals.size(), .reason = reason});
        TRY(out.description, approvals::with_user_labels(context.database, summary, parties));
        return out;
    }
    out.user_id = reversals[0].to->id;
    TRY(const std::string from, approvals::user_label(context.database, reversals[0].from->id));
    TRY(const std::string to, approvals::user_label(context.database, out.user_id));
    out.description =
        reversals[0].kind == "bonus"
            ? msg::reverse_bonus({.amount = amount, .from = from, .reason = reason, .to = to})
            : msg::reverse_transfer({.amount = amount, .from = from, .reason = reason, .to = to});
    return out;
}

/// Creates the payments of reversals, and records them. Call it in a transaction.
Outcome<Submission> create_reversals(const AdminContext& context,
                                     const std::vector<Reversal>& reversals,
                                     approvals::AuditRecord record) {
    sql::Database& database = context.database;
    std::vector<payments::PaymentRequest> requests;
    requests.reserve(reversals.size());
    std::vector<payments::PaymentOrder> orders;
    for (const Reversal& one : reversals) {
        requests.push_back(reversal_request(one, record.action.note));
        orders.push_back({.caller = one.kind == "bonus" ? &context.admin : &*one.to,
                          .request = &requests.back()});
    }
    TRY(auto results, payments::create_payments(database, context.signer, context.coin, orders));
    Submission out;
    std::vector<approvals::AdminOperation> operations;
    for (size_t i = 0; i < reversals.size(); ++i) {
        const Reversal& one = reversals[i];
        TRY(const payments::CreatedPayment created, std::move(results[i]));
        const std::string& id = created.payment.id;
        TRY_VOID(database.run("DELETE FROM reversals WHERE original = $1 OR tx = $2",
                              {one.original, one.transaction}));
        TRY_VOID(
            database.run(INSERT_REVERSAL,
                         {one.transaction, record.action.note, one.original, one.attempts + 1, id,
                          context.admin.id, one.from->id, one.to->id, one.amount.to_decimal()}));
        out.payment_ids.push_back(id);
        operations.push_back({.position = i, .amount = one.amount, .payment_id = id});
    }
    record.operations = operations;
    TRY_VOID(approvals::record_action(context, record));
    return out;
}

Outcome<void> update_reversal(sql::Database& database, const std::string& payment_id) {
    TRY(const auto rows, database.run(UPDATE_REVERSAL, {payment_id}));
    if (rows.empty() || rows[0].text("state") != to_string(Payment::State::done)) {
        return {};
    }
    const sql::Row& row = rows[0];
    for (const std::string& user_id : {row.text("sender"), row.text("receiver")}) {
        TRY_VOID(store::record_event(
            database,
            {.id = fmt::format("{} {} {}", store::PAYMENT_REVERSED, row.text("tx"), user_id),
             .type = std::string(store::PAYMENT_REVERSED),
             .user_id = user_id,
             .actor_id = row.text("person"),
             .subject = row.text("tx"),
             .amount = row.amount("amount"),
             .text = row.text("reason")}));
    }
    return {};
}

}  // namespace

Outcome<Reversal> preview_reversal(const AdminContext& context, std::string_view transaction) {
    static const std::string NOBODY = to_hex0x(Address{});
    const auto hash = fixed_from_hex<32>(transaction);
    Reversal out{.transaction = to_hex0x(hash.value_or(Hash{}))};
    TRY(const auto entries, context.database.run(SELECT_REVERSIBLE_ENTRY, {out.transaction}));
    if (entries.empty()) {
        return fail(TRANSACTION_NOT_FOUND, msg::transaction_not_found());
    }
    const sql::Row& entry = entries[0];
    out.kind = entry.text("sender") == NOBODY     ? "mint"
               : entry.text("receiver") == NOBODY ? "burn"
                                                  : entry.text("kind");
    out.amount = entry.amount("amount");
    TRY(out.from, owner_of_address(context.database, entry.text("sender")));
    TRY(out.to, owner_of_address(context.database, entry.text("receiver")));
    if (!out.from || !out.to || entries.size() != 1 || out.amount.is_zero()) {
        out.problem = Error(REVERSAL_NOT_POSSIBLE, msg::reversal_wrong_kind());
    } else if (out.kind == "transfer" && entry.text("category") == payments::REVERSAL_CATEGORY) {
        out.problem = Error(REVERSAL_NOT_POSSIBLE, msg::transaction_is_reversal());
    } else {
        out.original = identify_original(context, out.transaction, entry);
        TRY_VOID(check_reversal(context, out));
    }
    return out;
}

Outcome<Submission> reverse_transactions(const AdminContext& context,
                                         std::span<const std::string> transactions,
                                         const std::string& reason) {
    if (context.idempotency_key.empty()) {
        return fail(IDEMPOTENCY_KEY_REQUIRED, msg::reversal_needs_key());
    }
    if (transactions.empty() || transactions.size() > REVERSED_AT_ONCE_MAX) {
        return fail(INVALID_REQUEST, msg::reversal_count_invalid({.max = REVERSED_AT_ONCE_MAX}));
    }
    if (reason.empty()) {
        return fail(INVALID_REQUEST, msg::reversal_needs_reason());
    }
    TRY_VOID(approvals::validate_message(reason));
    const std::string id =
        approvals::make_request_id(context, {.kind = REVERSAL_ACTION, .note = reason},
                                   fmt::format("{}", fmt::join(transactions, " ")));
    return approvals::transact_as_admin(context.database, [&]() -> Outcome<Submission> {
        TRY(const auto repeated, approvals::find_repeated_request(context.database, id));
        if (repeated) {
            return *repeated;
        }
        TRY(const auto reversals, plan_reversals(context, transactions));
        TRY(const approvals::Action action, reversal_action(context, reversals, reason));
        TRY(const auto clearance, std::ranges::all_of(reversals, &Reversal::lost)
                                      ? Outcome<approvals::Clearance>(approvals::Clearance::free)
                                      : approvals::clear_supply_change(context, action.amount));
        if (clearance == approvals::Clearance::proposal) {
            return approvals::store_proposal(context, id, action);
        }
        return create_reversals(
            context, reversals,
            {.action = action,
             .request_id = id,
             .counts_against_limit = clearance == approvals::Clearance::counted});
    });
}

Outcome<Submission> approve_reversal(const AdminContext& context, approvals::AuditRecord record) {
    TRY(const auto reversals,
        plan_reversals(context, split_words(record.action.details["transactions"])));
    TRY(record.action, reversal_action(context, reversals, record.action.note));
    return create_reversals(context, reversals, std::move(record));
}

Outcome<void> update_reversals(sql::Database& database) {
    TRY(const auto changed, database.run(SELECT_CHANGED_REVERSALS));
    for (const sql::Row& row : changed) {
        TRY_VOID(sql::transact(database, [&] { return update_reversal(database, row.text()); }));
    }
    return {};
}

}  // namespace otento::treasury
