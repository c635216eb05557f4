#include <wallet/shop/requests.hpp>

#include <common/base/hex.hpp>
#include <wallet/approvals/admin_operations.hpp>
#include <wallet/payments/contract_calls.hpp>
#include <wallet/payments/payment_rows.hpp>
#include <wallet/shop/error_codes.hpp>
#include <wallet/store/events.hpp>

#include <fmt/format.h>

namespace otento::shop {
namespace {

constexpr std::string_view SELECT_REQUESTS = R"(
    SELECT {}, r.created_ms, r.id AS request, r.amount, r.note, r.payer, r.reusable, r.canceled, r.attempts,
           (SELECT state FROM payments WHERE id = r.payment) AS latest_state,
           r.times_paid + (SELECT count(*) FROM request_payments l
                           WHERE l.request = r.id AND l.counted = 0
                             AND (SELECT state FROM payments WHERE id = l.payment) = 'done') AS times_paid,
           (SELECT count(*) FROM lost_transactions WHERE ref = r.reference) AS lost, r.reference,
           (SELECT state FROM reversals WHERE tx = (SELECT tx FROM payments WHERE id = r.payment)) AS reversal
    FROM payment_requests r LEFT JOIN people p ON p.id = r.person
    WHERE {})";

constexpr std::string_view INSERT_REQUEST = R"(
    INSERT INTO payment_requests(id, person, payer, amount, note, reusable, reference, created_ms)
    VALUES ($1, $2, $3, $4, $5, $6, $7, $8))";

constexpr std::string_view INSERT_REQUEST_PAYMENT = R"(
    INSERT INTO request_payments(person, idempotency_key, request, payment, counted)
    VALUES ($1, $2, $3, $4, $5))";

constexpr std::string_view COUNT_FINISHED_PAYMENTS = R"(
    UPDATE request_payments SET counted = 1
    WHERE request = $1 AND counted = 0
      AND (SELECT state FROM payments WHERE id = request_payments.payment) <> 'sending'
    RETURNING (SELECT state FROM payments WHERE id = request_payments.payment))";

/// Returns the transfer for the next attempt at a single-use request. Its idempotency key is
/// shared, so its reference does not depend on the payer, and nobody can guess it.
payments::PaymentRequest single_use_transfer(const store::Coin& coin, const CoinRequest& request) {
    return {.users = {request.recipient.id},
            .amount = request.terms.amount,
            .note = request.terms.note,
            .idempotency_key =
                fmt::format("request {}#{}", derive_id(coin, {"transfer", request.position.id}),
                            request.attempts + 1),
            .shared_by_admins = true};
}

Bytes single_use_call_data(const store::Coin& coin, const CoinRequest& request) {
    return payments::encode_contract_call(coin, {}, single_use_transfer(coin, request),
                                          {request.recipient.address}, "");
}

/// Returns the sender of the lost transaction that paid a request. A failed attempt reveals the
/// reference, so a transaction counts only if it also has the request's recipient and amount.
Outcome<std::optional<Address>> find_lost_payer(const Services& services,
                                                const CoinRequest& request,
                                                const std::string& reference) {
    TRY(const auto senders,
        services.database.run("SELECT sender FROM lost_transactions WHERE ref = $1", {reference}));
    for (const sql::Row& row : senders) {
        const payments::ContractCall call{.sender = row.address(),
                                          .data = single_use_call_data(services.coin, request)};
        TRY(const auto lost, payments::find_lost_transactions(services.database, {&call, 1}));
        if (lost[0] && lost[0]->call.data == call.data) {
            return std::optional(call.sender);
        }
    }
    return std::optional<Address>{};
}

Outcome<CoinRequest> request_of(const Services& services, const sql::Row& row) {
    const auto latest = payment_state_from(row.text("latest_state"));
    CoinRequest out{.position = {.created_ms = row.number("created_ms"), .id = row.text("request")},
                    .recipient = users::user_from_row(row),
                    .terms = {.amount = row.amount("amount"),
                              .note = row.text("note"),
                              .payer_id = row.text("payer"),
                              .reusable = row.flag("reusable")},
                    .paying = latest == Payment::State::sending,
                    .reversed = row.text("reversal") == "done",
                    .times_paid = row.number("times_paid"),
                    .attempts = row.number("attempts")};
    for (std::string id = out.terms.payer_id; !id.empty(); id = out.payer->merged_into) {
        TRY(out.payer, stored_user(services.database, id));
    }
    if (row.flag("lost")) {
        TRY(out.lost_payer, find_lost_payer(services, out, row.text("reference")));
    }
    if (latest == Payment::State::done || out.lost_payer) {
        out.status = RequestStatus::paid;
        out.times_paid = 1;
    } else if (row.flag("canceled") || !out.recipient.active) {
        out.status = RequestStatus::canceled;
    }
    return out;
}

/// Returns the requests that an SQL condition on the table `r` selects.
Outcome<std::vector<CoinRequest>> select_requests(const Services& services,
                                                  std::string_view condition,
                                                  std::vector<sql::Value> values) {
    TRY(const auto rows,
        services.database.run(fmt::format(SELECT_REQUESTS, users::USER_COLUMNS, condition),
                              std::move(values)));
    std::vector<CoinRequest> out;
    for (const sql::Row& row : rows) {
        TRY(CoinRequest request, request_of(services, row));
        out.push_back(std::move(request));
    }
    return out;
}

bool is_party(const CoinRequest& request, const User& user) {
    return request.recipient.id == user.id || request.recipient.merged_into == user.id ||
           (request.payer && request.payer->id == user.id);
}

Outcome<CoinRequest> lock_request(const Services& services, const User& viewer,
                                  const std::string& id) {
    TRY_VOID(services.database.run(
        services.database.locking("SELECT 1 FROM payment_requests WHERE id = $1"), {id}));
    return read_request(services, viewer, id);
}

Error already_paid(const CoinRequest& request) {
    return request.paying ? Error(PAYMENT_REQUEST_PAID, msg::request_being_paid())
                          : Error(PAYMENT_REQUEST_PAID, msg::request_already_paid());
}

/// Makes a user's paid requests stop counting toward the limit of open ones.
Outcome<void> close_paid_requests(const Services& services, const User& user) {
    TRY(const auto counted, select_requests(services, "r.person = $1 AND r.closed = 0", {user.id}));
    for (const CoinRequest& request : counted) {
        if (request.status == RequestStatus::paid) {
            TRY_VOID(services.database.run("UPDATE payment_requests SET closed = 1 WHERE id = $1",
                                           {request.position.id}));
        }
    }
    return {};
}

Outcome<void> check_payer(sql::Database& database, const CoinRequest& request) {
    const std::string& id = request.terms.payer_id;
    if (id.empty()) {
        return {};
    }
    if (id == request.recipient.id) {
        return fail(SELF_PAYMENT, msg::self_request());
    }
    TRY(const auto payer, users::find_user(database, id));
    if (!payer || !payer->active || id == users::TREASURY_ID) {
        return fail(USER_NOT_FOUND, msg::payer_not_found());
    }
    return {};
}

/// Stores a request unless it exists. Call it in a transaction.
Outcome<void> store_request(const Services& services, const CoinRequest& request) {
    sql::Database& database = services.database;
    const std::string& id = request.position.id;
    const RequestTerms& terms = request.terms;
    TRY_VOID(payments::lock_accounts(database, {&request.recipient.id, 1}));
    TRY(const auto earlier, select_requests(services, "r.id = $1", {id}));
    if (!earlier.empty()) {
        return earlier[0].terms == terms ? Outcome<void>()
                                         : Err(payments::idempotency_key_reused());
    }
    TRY_VOID(check_payer(database, request));
    TRY(const auto open,
        database.run("SELECT count(*) FROM payment_requests WHERE person = $1 AND closed = 0",
                     {request.recipient.id}));
    if (open[0].number() >= OPEN_REQUESTS_MAX) {
        return fail(TOO_MANY_PAYMENT_REQUESTS,
                    msg::too_many_requests({.count = OPEN_REQUESTS_MAX}));
    }
    const std::string reference =
        terms.reusable ? "none"
                       : payments::reference_in(single_use_call_data(services.coin, request));
    TRY_VOID(database.run(
        INSERT_REQUEST,
        {id, request.recipient.id, terms.payer_id, terms.amount.to_decimal(), terms.note,
         int64_t{terms.reusable ? 1 : 0}, reference, request.position.created_ms}));
    if (terms.payer_id.empty()) {
        return {};
    }
    return store::record_event(database, {.id = fmt::format("{} {}", store::PAYMENT_REQUESTED, id),
                                          .type = std::string(store::PAYMENT_REQUESTED),
                                          .user_id = terms.payer_id,
                                          .actor_id = request.recipient.id,
                                          .subject = id,
                                          .amount = terms.amount,
                                          .text = terms.note});
}

/// Creates the transfer for a locked request, or takes over the one that a database restore lost.
Outcome<Payment> create_transfer(const Services& services, const Spending& spending,
                                 const CoinRequest& request) {
    if ((request.paying || request.status == RequestStatus::paid) &&
        request.lost_payer != spending.user.address) {
        return Err(already_paid(request));
    }
    const Error canceled(PAYMENT_REQUEST_CANCELED, msg::request_canceled());
    if (!request.recipient.active) {
        return Err(canceled);
    }
    payments::PaymentRequest transfer = single_use_transfer(services.coin, request);
    if (request.terms.reusable) {
        transfer.shared_by_admins = false;
        transfer.idempotency_key =
            "request " +
            derive_id(services.coin, {"transfer", request.position.id, spending.idempotency_key});
    }
    const payments::PaymentOrder order{
        .caller = &spending.user,
        .request = &transfer,
        .balance = spending.balance,
        .unavailable = request.status == RequestStatus::canceled && !spending.unavailable
                           ? canceled
                           : spending.unavailable};
    TRY(auto results,
        payments::create_payments(services.database, services.signer, services.coin, {&order, 1}));
    TRY(payments::CreatedPayment created, std::move(results.front()));
    return std::move(created.payment);
}

/// Adds a locked request's finished payments to its count, so that reading the count stays cheap.
Outcome<void> count_finished_payments(sql::Database& database, const std::string& id) {
    TRY(const auto finished, database.run(COUNT_FINISHED_PAYMENTS, {id}));
    const int64_t done = std::ranges::count_if(finished, [](const sql::Row& row) {
        return payment_state_from(row.text()) == Payment::State::done;
    });
    TRY_VOID(database.run("UPDATE payment_requests SET times_paid = times_paid + $2 WHERE id = $1",
                          {id, done}));
    return {};
}

}  // namespace

std::string_view to_string(RequestStatus status) noexcept {
    return status == RequestStatus::open   ? "open"
           : status == RequestStatus::paid ? "paid"
                                           : "canceled";
}

Outcome<CoinRequest> create_request(const Services& services, const User& recipient,
                                    const RequestTerms& terms, const std::string& idempotency_key) {
    TRY_VOID(check_amount(terms.amount));
    TRY_VOID(check_length("note", terms.note, NOTE_CHARACTERS_MAX));
    const CoinRequest request{
        .position = {.created_ms = static_cast<int64_t>(store::now_ms()),
                     .id = idempotency_key.empty()
                               ? store::new_id()
                               : derive_id(services.coin,
                                           {"request", recipient.id, idempotency_key})},
        .recipient = recipient,
        .terms = terms};
    TRY_VOID(close_paid_requests(services, recipient));
    TRY_VOID(sql::transact(services.database, [&] { return store_request(services, request); }));
    return read_request(services, recipient, request.position.id);
}

Outcome<CoinRequest> read_request(const Services& services, const User& viewer,
                                  const std::string& id) {
    TRY(auto found, select_requests(services, "r.id = $1", {id}));
    if (found.empty() || (found[0].payer && !is_party(found[0], viewer))) {
        return fail(PAYMENT_REQUEST_NOT_FOUND, msg::request_not_found());
    }
    return std::move(found[0]);
}

Outcome<Page<CoinRequest>> list_requests(const Services& services, const User& user,
                                         RequestRole role, const PageQuery& query) {
    const std::string condition = fmt::format(
        "r.{} = $4 AND {}", role == RequestRole::payer ? "payer" : "person", NEWEST_FIRST);
    TRY(const auto accounts, users::account_ids(services.database, user));
    std::vector<CoinRequest> all;
    for (const std::string& account : accounts) {
        std::vector<sql::Value> values = newest_first_values(query);
        values.emplace_back(account);
        TRY(auto some, select_requests(services, condition, std::move(values)));
        std::ranges::move(some, std::back_inserter(all));
    }
    sort_newest_first(all);
    return page_of(std::move(all), query.limit);
}

Outcome<Payment> pay_request(const Services& services, const Spending& spending,
                             const std::string& id) {
    sql::Database& database = services.database;
    const User& payer = spending.user;
    TRY_VOID(check_idempotency_key(spending.idempotency_key));
    return sql::transact(database, [&]() -> Outcome<Payment> {
        TRY(const CoinRequest request, lock_request(services, payer, id));
        TRY_VOID(payments::lock_accounts(database, {&payer.id, 1}));
        TRY(const auto earlier, database.run("SELECT request, payment FROM request_payments "
                                             "WHERE person = $1 AND idempotency_key = $2",
                                             {payer.id, spending.idempotency_key}));
        if (!earlier.empty()) {
            TRY(auto payment, payments::find_payment(database, earlier[0].text("payment")));
            if (!payment || earlier[0].text("request") != id) {
                return Err(payments::idempotency_key_reused());
            }
            return *std::move(payment);
        }
        TRY(Payment payment, create_transfer(services, spending, request));
        if (request.terms.reusable) {
            TRY_VOID(count_finished_payments(database, id));
        } else {
            TRY_VOID(database.run(
                "UPDATE payment_requests SET payment = $2, attempts = attempts + 1 WHERE id = $1",
                {id, payment.id}));
        }
        TRY_VOID(database.run(INSERT_REQUEST_PAYMENT,
                              {payer.id, spending.idempotency_key, id, payment.id,
                               int64_t{request.terms.reusable ? 0 : 1}}));
        return payment;
    });
}

Outcome<CoinRequest> cancel_request(const Services& services, const User& caller,
                                    const std::string& id) {
    return sql::transact(services.database, [&]() -> Outcome<CoinRequest> {
        TRY(CoinRequest request, lock_request(services, caller, id));
        if (!is_party(request, caller)) {
            return fail(PERMISSION_DENIED, msg::cancel_forbidden());
        }
        if (request.paying || request.status == RequestStatus::paid) {
            return Err(already_paid(request));
        }
        TRY_VOID(services.database.run(
            "UPDATE payment_requests SET canceled = 1, closed = 1 WHERE id = $1", {id}));
        request.status = RequestStatus::canceled;
        return request;
    });
}

}  // namespace otento::shop
