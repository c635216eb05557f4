// Transactions lock rows in this order: the redemption, the user, the treasury, the reward.
#include <wallet/shop/redemptions.hpp>

#include <common/base/hex.hpp>
#include <wallet/accounts/merges.hpp>
#include <wallet/approvals/approvals.hpp>
#include <wallet/money/amount.hpp>
#include <wallet/payments/contract_calls.hpp>
#include <wallet/payments/payment_rows.hpp>
#include <wallet/shop/error_codes.hpp>
#include <wallet/shop/rewards.hpp>
#include <wallet/store/events.hpp>
#include <wallet/users/company.hpp>
#include <wallet/users/user_text.hpp>

#include <fmt/format.h>

namespace otento::shop {
namespace {

constexpr std::string_view INSERT_REDEMPTION = R"(
    INSERT INTO redemptions(id, person, idempotency_key, reward, reward_name, reward_emoji, price,
                            note, payment, status, holds_item, refund_reference, created_ms)
    VALUES ($1, $2, $3, $4, $5, $6, $7, $8, $9, 'paying', $10, $11, $12))";

constexpr std::string_view UPDATE_SETTLED = R"(
    UPDATE redemptions SET status = $2, holds_item = $3, paid_ms = $4, refunded_ms = $5
    WHERE id = $1)";

constexpr std::string_view UPDATE_REFUND = R"(
    UPDATE redemptions SET refund = $2, refund_attempts = refund_attempts + 1, refund_key = $3,
                           refunded_by = $4, reason = $5
    WHERE id = $1)";

/// With "status = $4", PostgreSQL would search for a rare status in the index of all redemptions.
constexpr std::string_view NEWEST_FIRST_WITH_STATUS = R"(
    r.status >= $4 AND (r.status, r.created_ms, r.id) < ($4, $1, $2)
    ORDER BY r.status DESC, r.created_ms DESC, r.id DESC LIMIT $3)";

Services services_of(const approvals::AdminContext& context) {
    return {.database = context.database, .signer = context.signer, .coin = context.coin};
}

/// The payments of one redemption. Their references follow from its ID and its account's address.
struct RedemptionTerms {
    std::string id{};
    User account{};
    uint256 price{};

    /// Returns the request for an attempt at the burn or the mint. Nobody can guess its idempotency
    /// key and use it for another payment.
    [[nodiscard]] payments::PaymentRequest request(const store::Coin& coin, payments::Kind kind,
                                                   int64_t attempt) const {
        return {.kind = kind,
                .users = {account.id},
                .amount = price,
                .category = std::string(REWARD_CATEGORY),
                .idempotency_key =
                    fmt::format("reward {}#{}", derive_id(coin, {to_string(kind), id}), attempt),
                .shared_by_admins = true};
    }
    [[nodiscard]] Bytes call_data(const store::Coin& coin, payments::Kind kind) const {
        return payments::encode_contract_call(coin, {}, request(coin, kind, 1), {account.address},
                                              "");
    }
};

/// Returns a message for a user's history in the user's language.
Outcome<std::string> history_message(const Services& services, const User& user,
                                     const Message& message) {
    TRY(const auto company, users::read_company(services.database));
    return message.in(user.language.value_or(company.language));
}

/// Creates a payment that the treasury account itself requests.
Outcome<Payment> create_reward_payment(const Services& services,
                                       const payments::PaymentRequest& request) {
    TRY(User treasury, stored_user(services.database, users::TREASURY_ID));
    treasury.role = users::Role::admin;
    TRY(auto created, payments::create_treasury_payments(services.database, services.signer,
                                                         services.coin, treasury, {&request, 1}));
    return std::move(created.front());
}

/// Checks that the price does not exceed the balance minus the pending transfers and burns.
Outcome<void> check_spendable(const Services& services, const Spending& spending,
                              const uint256& price) {
    TRY(const uint256 available,
        payments::read_available(services.database, spending.user, spending.balance));
    if (price > available) {
        return fail(INSUFFICIENT_FUNDS,
                    msg::insufficient_funds(
                        {.amount = money::format_amount(available, services.coin.decimals),
                         .symbol = services.coin.symbol}));
    }
    return {};
}

Outcome<void> check_order(const Services& services, const Spending& spending,
                          const RewardOrder& order, const Reward& reward) {
    if (spending.unavailable) {
        return Err(*spending.unavailable);
    }
    if (!reward.active) {
        return Err(reward_not_found());
    }
    if (reward.price != order.price) {
        return fail(REWARD_PRICE_CHANGED,
                    msg::price_changed(
                        {.amount = money::format_amount(reward.price, services.coin.decimals),
                         .symbol = services.coin.symbol}));
    }
    if (reward.stock == 0) {
        return fail(REWARD_SOLD_OUT, msg::sold_out());
    }
    return check_spendable(services, spending, order.price);
}

/// Creates a redemption unless it exists. Call it in a transaction.
Outcome<void> store_redemption(const Services& services, const Spending& spending,
                               const RewardOrder& order, const RedemptionTerms& terms) {
    sql::Database& database = services.database;
    const User& user = spending.user;
    const std::string signers[] = {user.id, users::TREASURY_ID};
    TRY(const auto accounts, payments::lock_accounts(database, signers));
    TRY(const auto earlier,
        database.run("SELECT id, note FROM redemptions WHERE person = $1 AND idempotency_key = $2",
                     {user.id, spending.idempotency_key}));
    if (!earlier.empty()) {
        const bool is_same =
            earlier[0].text("id") == terms.id && earlier[0].text("note") == order.note;
        return is_same ? Outcome<void>() : Err(payments::idempotency_key_reused());
    }
    TRY(const auto reward, lock_reward(database, order.reward_id));
    if (!reward) {
        return Err(reward_not_found());
    }
    // A user who paid before a database restore gets the redemption whatever has changed since.
    const payments::ContractCall call{.sender = accounts[1].address,
                                      .data = terms.call_data(services.coin, payments::Kind::burn)};
    TRY(const auto lost, payments::find_lost_transactions(database, {&call, 1}));
    if (!lost[0]) {
        TRY_VOID(check_order(services, spending, order, *reward));
    }
    payments::PaymentRequest burn = terms.request(services.coin, payments::Kind::burn, 1);
    TRY(burn.note, history_message(services, user, msg::reward_message({.name = reward->name})));
    TRY(const Payment payment, create_reward_payment(services, burn));
    TRY(const bool holds_item, take_item(database, order.reward_id));
    TRY_VOID(database.run(
        INSERT_REDEMPTION,
        {terms.id, user.id, spending.idempotency_key, order.reward_id, reward->name, reward->emoji,
         order.price.to_decimal(), order.note, payment.id, int64_t{holds_item ? 1 : 0},
         payments::reference_in(terms.call_data(services.coin, payments::Kind::mint)),
         static_cast<int64_t>(store::now_ms())}));
    return {};
}

/// Creates the next attempt at the mint that refunds a locked redemption.
Outcome<Payment> create_refund(const Services& services, const Redemption& redemption) {
    sql::Database& database = services.database;
    RedemptionTerms terms{.id = redemption.position.id, .price = redemption.price};
    TRY_VOID(payments::lock_accounts(database, {&redemption.account_id, 1}));
    TRY(terms.account, stored_user(database, redemption.account_id));
    payments::PaymentRequest mint =
        terms.request(services.coin, payments::Kind::mint, redemption.refund_attempts + 1);
    TRY(mint.note, history_message(services, redemption.user,
                                   msg::refund_message({.name = redemption.reward_name})));
    if (terms.account.active) {
        return create_reward_payment(services, mint);
    }
    // Another recipient would change the reference, so the coins go to the account that paid even
    // if it is a merged duplicate. Only an enabled account can receive coins. No other transaction
    // sees that this one enables it.
    TRY_VOID(database.run("UPDATE people SET active = 1 WHERE id = $1", {terms.account.id}));
    TRY(Payment payment, create_reward_payment(services, mint));
    TRY_VOID(database.run("UPDATE people SET active = 0 WHERE id = $1", {terms.account.id}));
    if (!terms.account.merged_into.empty()) {
        TRY_VOID(accounts::schedule_sweep(database, terms.account.id));
    }
    return payment;
}

Outcome<void> record_redemption_event(sql::Database& database, const Redemption& redemption,
                                      std::string_view type, const std::string& actor_id) {
    const bool is_for_admins = type == store::REDEMPTION_CREATED;
    return store::record_event(database, {.id = fmt::format("{} {}", type, redemption.position.id),
                                          .type = std::string(type),
                                          .user_id = is_for_admins ? "" : redemption.user.id,
                                          .actor_id = actor_id,
                                          .subject = redemption.position.id,
                                          .amount = redemption.price,
                                          .text = redemption.reward_name});
}

/// Locks a redemption and settles it. Call it in a transaction.
Outcome<Redemption> lock_and_settle(const Services& services, const std::string& id) {
    using enum RedemptionStatus;
    sql::Database& database = services.database;
    TRY(Redemption out, lock_redemption(database, id));
    if (out.is_settled()) {
        return out;
    }
    if (out.status() == refunded && (!out.refund || out.refund->state != Payment::State::done)) {
        // The new payment takes over the lost transaction.
        TRY(const Payment mint, create_refund(services, out));
        TRY_VOID(database.run(UPDATE_REFUND,
                              {id, mint.id, out.refund_key, out.refunded_by, out.reason}));
        TRY(out, read_redemption(database, id));
    }
    const RedemptionStatus status = out.stored_status = out.status();
    const auto now = static_cast<int64_t>(store::now_ms());
    if (out.paid_ms == 0 && out.payment.state == Payment::State::done) {
        out.paid_ms = now;
        TRY_VOID(record_redemption_event(database, out, store::REDEMPTION_CREATED, out.user.id));
    }
    // After a ledger restore, a payment that was done can fail. The export treats it as refunded.
    if (out.refunded_ms == 0 && out.paid_ms != 0 && (status == refunded || status == failed)) {
        out.refunded_ms = now;
    } else if (status == open || status == fulfilled) {
        out.refunded_ms = 0;
    }
    if (status == refunded) {
        TRY_VOID(
            record_redemption_event(database, out, store::REDEMPTION_REFUNDED, out.refunded_by));
    }
    if (out.holds_item && (status == refunded || status == failed)) {
        out.holds_item = false;
        TRY_VOID(return_item(database, out.reward_id));
    }
    TRY_VOID(database.run(UPDATE_SETTLED,
                          {id, std::string(to_string(status)), int64_t{out.holds_item ? 1 : 0},
                           out.paid_ms, out.refunded_ms}));
    return out;
}

/// Fails unless the treasury has burned the redemption's price and has not returned it.
Outcome<void> check_paid(const Redemption& redemption) {
    if (redemption.payment.state != Payment::State::done) {
        return fail(REDEMPTION_STATUS_CONFLICT, msg::redemption_not_paid());
    }
    if (redemption.status() == RedemptionStatus::refunding ||
        redemption.status() == RedemptionStatus::refunded) {
        return fail(REDEMPTION_STATUS_CONFLICT, msg::already_refunded());
    }
    return {};
}

Outcome<approvals::Action> refund_action(const approvals::AdminContext& context,
                                         const Redemption& redemption, const std::string& reason) {
    TRY(const std::string user, approvals::user_label(context.database, redemption.user.id));
    return approvals::Action{
        .kind = REFUND_ACTION,
        .user_id = redemption.user.id,
        .amount = redemption.price,
        .recipients = 1,
        .note = reason,
        .description = msg::refund_reward(
            {.amount = money::format_amount(redemption.price, context.coin.decimals),
             .reason = reason,
             .reward = redemption.reward_name,
             .symbol = context.coin.symbol,
             .user = user}),
        .details = {{"redemption", redemption.position.id}}};
}

Outcome<void> check_refundable(const Redemption& redemption) {
    TRY_VOID(check_paid(redemption));
    if (!redemption.user.active) {
        return fail(USER_NOT_FOUND, msg::refund_user_disabled());
    }
    return {};
}

/// Creates the mint for a locked redemption, and appends `record` to the audit log.
Outcome<Payment> start_refund(const approvals::AdminContext& context, const Redemption& redemption,
                              approvals::AuditRecord record) {
    TRY(Payment mint, create_refund(services_of(context), redemption));
    TRY_VOID(context.database.run(
        UPDATE_REFUND, {redemption.position.id, mint.id, context.idempotency_key, context.admin.id,
                        record.action.note}));
    const approvals::AdminOperation operation{.amount = redemption.price, .payment_id = mint.id};
    record.operations = {&operation, 1};
    TRY_VOID(approvals::record_action(context, record));
    TRY_VOID(lock_and_settle(services_of(context), redemption.position.id));
    return mint;
}

}  // namespace

Outcome<Redemption> redeem(const Services& services, const Spending& spending,
                           const RewardOrder& order) {
    TRY_VOID(check_idempotency_key(spending.idempotency_key));
    TRY_VOID(check_length("note", order.note, NOTE_CHARACTERS_MAX));
    const RedemptionTerms terms{
        .id = derive_id(services.coin, {"redemption", spending.user.id, spending.idempotency_key,
                                        order.reward_id, order.price.to_decimal()}),
        .account = spending.user,
        .price = order.price};
    TRY_VOID(sql::transact(services.database,
                           [&] { return store_redemption(services, spending, order, terms); }));
    return settle_redemption(services, terms.id);
}

Outcome<Redemption> fulfill_redemption(const approvals::AdminContext& context,
                                       const std::string& id) {
    sql::Database& database = context.database;
    return approvals::transact_as_admin(database, [&]() -> Outcome<Redemption> {
        TRY(const Redemption redemption, lock_and_settle(services_of(context), id));
        TRY_VOID(check_paid(redemption));
        if (redemption.fulfilled_ms == 0) {
            TRY_VOID(database.run(
                "UPDATE redemptions SET status = 'fulfilled', fulfilled_ms = $2 WHERE id = $1",
                {id, static_cast<int64_t>(store::now_ms())}));
            TRY_VOID(record_redemption_event(database, redemption, store::REDEMPTION_FULFILLED,
                                             context.admin.id));
            TRY(const std::string user, approvals::user_label(database, redemption.user.id));
            TRY_VOID(approvals::record_audit_event(
                database, context.admin,
                msg::fulfilled_redemption({.reward = redemption.reward_name, .user = user})));
        }
        return read_redemption(database, id);
    });
}

Outcome<RefundResult> refund_redemption(const approvals::AdminContext& context,
                                        const RefundOrder& order) {
    const Services services = services_of(context);
    const std::string& id = order.redemption_id;
    const std::string reason(users::trim_spaces(order.reason));
    TRY_VOID(check_idempotency_key(context.idempotency_key));
    TRY_VOID(check_length("reason", reason, NOTE_CHARACTERS_MAX));
    if (reason.empty()) {
        return fail(INVALID_REQUEST, msg::refund_needs_reason());
    }
    return approvals::transact_as_admin(context.database, [&]() -> Outcome<RefundResult> {
        TRY(Redemption redemption, lock_and_settle(services, id));
        if (redemption.refund && (redemption.refund->state != Payment::State::failed ||
                                  redemption.refund_key == context.idempotency_key)) {
            return RefundResult{.redemption = std::move(redemption)};
        }
        TRY_VOID(check_refundable(redemption));
        TRY(const approvals::Action action, refund_action(context, redemption, reason));
        // Until the reward is handed out, a refund only undoes the burn.
        TRY(const auto clearance, redemption.fulfilled_ms == 0
                                      ? Outcome<approvals::Clearance>(approvals::Clearance::free)
                                      : approvals::clear_supply_change(context, action.amount));
        const std::string proposal_id = derive_id(
            context.coin, {"refund proposal", id, std::to_string(redemption.refund_attempts)});
        if (clearance == approvals::Clearance::proposal) {
            TRY(const auto proposed, approvals::find_proposal(context.database, proposal_id));
            if (!proposed) {
                TRY_VOID(approvals::store_proposal(context, proposal_id, action));
            }
            return RefundResult{.redemption = std::move(redemption), .proposal_id = proposal_id};
        }
        TRY_VOID(approvals::withdraw_proposal(context, proposal_id));
        TRY_VOID(
            start_refund(context, redemption,
                         {.action = action,
                          .counts_against_limit = clearance == approvals::Clearance::counted}));
        TRY(redemption, read_redemption(context.database, id));
        return RefundResult{.redemption = std::move(redemption)};
    });
}

Outcome<approvals::Submission> approve_refund(const approvals::AdminContext& context,
                                              approvals::AuditRecord record) {
    TRY(const Redemption redemption,
        lock_and_settle(services_of(context), record.action.details["redemption"]));
    TRY_VOID(check_refundable(redemption));
    TRY(const Payment mint, start_refund(context, redemption, std::move(record)));
    return approvals::Submission{.payment_ids = {mint.id}};
}

Outcome<Redemption> settle_redemption(const Services& services, const std::string& id) {
    TRY(Redemption stored, read_redemption(services.database, id));
    if (stored.is_settled()) {
        return stored;
    }
    return sql::transact(services.database, [&] { return lock_and_settle(services, id); });
}

Outcome<void> settle_redemptions(const Services& services, std::span<const std::string> ids) {
    for (const std::string& id : ids) {
        TRY_VOID(settle_redemption(services, id));
    }
    return {};
}

Outcome<Page<Redemption>> list_own_redemptions(sql::Database& database, const User& user,
                                               const PageQuery& query) {
    TRY(const auto accounts, users::account_ids(database, user));
    std::vector<Redemption> all;
    for (const std::string& account : accounts) {
        std::vector<sql::Value> values = newest_first_values(query);
        values.emplace_back(account);
        TRY(auto some,
            select_redemptions(database, fmt::format("r.person = $4 AND {}", NEWEST_FIRST),
                               std::move(values)));
        std::ranges::move(some, std::back_inserter(all));
    }
    sort_newest_first(all);
    return page_of(std::move(all), query.limit);
}

Outcome<Page<Redemption>> list_redemptions(sql::Database& database,
                                           std::optional<RedemptionStatus> status,
                                           const PageQuery& query) {
    std::vector<sql::Value> values = newest_first_values(query);
    if (status) {
        values.emplace_back(std::string(to_string(*status)));
    }
    TRY(auto all, select_redemptions(database, status ? NEWEST_FIRST_WITH_STATUS : NEWEST_FIRST,
                                     std::move(values)));
    return page_of(std::move(all), query.limit);
}

}  // namespace otento::shop
