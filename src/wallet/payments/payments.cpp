#include <wallet/payments/payments.hpp>

#include <common/base/hex.hpp>
#include <common/crypto/keccak.hpp>
#include <wallet/coin/coin.hpp>
#include <wallet/money/amount.hpp>

#include <fmt/format.h>

#include <algorithm>
#include <array>

namespace otento::payments {
namespace {

constexpr std::array<std::string_view, 8> KINDS{"transfer", "bonus",  "mint",  "burn",
                                                "grant",    "period", "pause", "resume"};
constexpr std::array<std::string_view, 3> STATES{"sending", "done", "failed"};
constexpr size_t NOTE_CHARACTERS_MAX = 280;
constexpr size_t IDEMPOTENCY_KEY_BYTES_MAX = 100;
constexpr uint64_t BASE_GAS = 300'000;
constexpr uint64_t GAS_PER_RECIPIENT = 60'000;

constexpr std::string_view SELECT_PAYMENT =
    "SELECT id, person, kind, receiver, amount, category, note, state, failure, tx, block, "
    "created_ms FROM payments WHERE ";

constexpr std::string_view INSERT_PAYMENT = R"(
    INSERT INTO payments(id, person, once, wish, kind, receiver, amount, category, note, signer,
                         nonce, raw, tx, state, failure, block, created_ms)
    VALUES ($1, $2, $3, $4, $5, $6, $7, $8, $9, $10, $11, $12, $13, 'sending', '', 0, $14))";

constexpr std::string_view SELECT_PENDING_TRANSFERS = R"(
    SELECT amount FROM payments WHERE state = 'sending' AND person = $1 AND kind = 'transfer')";

constexpr std::string_view RESERVE_NONCE = R"(
    UPDATE people SET nonce = nonce + 1 WHERE id = $1 RETURNING nonce - 1, sealed_key)";

constexpr std::string_view SELECT_PENDING = R"(
    SELECT id, raw, tx, signer FROM payments WHERE state = 'sending'
    ORDER BY created_ms, nonce LIMIT $1)";

constexpr std::string_view FINISH_PAYMENT = R"(
    UPDATE payments SET state = $2, failure = $3, block = $4 WHERE id = $1 AND state = 'sending')";

template <typename T, size_t N>
T enum_from(const std::array<std::string_view, N>& names, const std::string& text) {
    return static_cast<T>(std::ranges::find(names, text) - names.begin());
}

Payment payment_of(const sql::Row& row) {
    return {.id = row.text(0),
            .user = row.text(1),
            .kind = enum_from<Kind>(KINDS, row.text(2)),
            .receiver = row.text(3),
            .amount = uint256::parse(row.text(4)).value_or(uint256{}),
            .category = row.text(5),
            .note = row.text(6),
            .state = enum_from<Payment::State>(STATES, row.text(7)),
            .failure = row.text(8),
            .transaction = fixed_from_hex<32>(row.text(9)).value_or(Hash{}),
            .block = static_cast<uint64_t>(row.number(10)),
            .created_ms = static_cast<uint64_t>(row.number(11))};
}

bool requires_admin(Kind kind) {
    return kind != Kind::transfer && kind != Kind::bonus;
}

/// Returns the number of Unicode code points in UTF-8 text.
size_t characters_in(std::string_view text) {
    return static_cast<size_t>(std::ranges::count_if(
        text, [](char c) { return (static_cast<uint8_t>(c) & 0xc0) != 0x80; }));
}

/// Checks the rules for a payment request that need no database access.
Outcome<void> validate_request(const User& caller, const PaymentRequest& request) {
    if (requires_admin(request.kind) && caller.role != Role::admin) {
        return Err(Error(PERMISSION_DENIED, "this operation requires the admin role"));
    }
    if (request.idempotency_key.empty() ||
        request.idempotency_key.size() > IDEMPOTENCY_KEY_BYTES_MAX) {
        return Err(Error(IDEMPOTENCY_KEY_REQUIRED,
                         "this request needs an Idempotency-Key header of 1 to 100 bytes"));
    }
    if (characters_in(request.note) > NOTE_CHARACTERS_MAX) {
        return Err(Error(INVALID_REQUEST, fmt::format("the message is longer than {} characters",
                                                      NOTE_CHARACTERS_MAX)));
    }
    if (request.category.size() > 32) {
        return Err(Error(INVALID_REQUEST, "the category is longer than 32 bytes"));
    }
    if (request.users.size() > size_t{RECIPIENTS_MAX}) {
        return Err(
            Error(INVALID_REQUEST,
                  fmt::format("a transaction can have at most {} recipients", RECIPIENTS_MAX)));
    }
    const bool moves_coins = request.kind == Kind::transfer || request.kind == Kind::bonus ||
                             request.kind == Kind::mint || request.kind == Kind::burn;
    if (moves_coins && request.users.size() != 1) {
        return Err(Error(INVALID_REQUEST,
                         "a transfer, bonus, mint or burn must name exactly one user: the "
                         "recipient, or the user whose coins are burned"));
    }
    if (moves_coins && request.amount.is_zero()) {
        return Err(Error(INVALID_AMOUNT, "the amount must be greater than zero"));
    }
    if (request.kind == Kind::bonus && request.note.empty()) {
        return Err(Error(INVALID_REQUEST, "a bonus needs a message that gives the reason"));
    }
    return {};
}

/// Returns the Ethereum addresses of the users that a payment request names. Fails for a disabled
/// user, unless the request burns that user's coins.
Outcome<std::vector<Address>> recipient_addresses(sql::Database& database, const User& caller,
                                                  const PaymentRequest& request) {
    std::vector<Address> out;
    for (const std::string& id : request.users) {
        TRY(const auto user, find_user(database, id));
        if (!user || user->id == TREASURY_ID || (!user->active && request.kind != Kind::burn)) {
            return Err(Error(USER_NOT_FOUND, "the recipient does not exist or is disabled"));
        }
        if (user->id == caller.id && !requires_admin(request.kind)) {
            return Err(Error(SELF_PAYMENT, "you cannot pay yourself; choose another recipient"));
        }
        out.push_back(user->address);
    }
    return out;
}

Bytes encode_contract_call(const PaymentRequest& request, const std::vector<Address>& users,
                           const std::string& id) {
    const Hash ref = coin::short_text(id);
    switch (request.kind) {
        case Kind::transfer:
            return coin::transfer(users[0], request.amount, ref);
        case Kind::bonus:
            return coin::give_bonus(users[0], request.amount, coin::short_text(request.category),
                                    crypto::keccak256(bytes_of(request.note)));
        case Kind::mint:
            return coin::mint(users[0], request.amount, ref);
        case Kind::burn:
            return coin::burn(users[0], request.amount, ref);
        case Kind::grant:
            return coin::grant_allowances(users,
                                          std::vector<uint256>(users.size(), request.amount));
        case Kind::period:
            return coin::begin_period();
        case Kind::pause:
        case Kind::resume:
            return coin::pause(request.kind == Kind::pause);
    }
    return {};
}

/// Returns the total amount of the user's outgoing transfers that are not in a block yet.
Outcome<uint256> pending_transfer_total(sql::Database& database, const User& caller) {
    TRY(const auto rows, database.run(SELECT_PENDING_TRANSFERS, {caller.id}));
    uint256 out;
    for (const sql::Row& row : rows) {
        out = out + uint256::parse(row.text(0)).value_or(uint256{});
    }
    return out;
}

struct SignedCall {
    Bytes raw{};
    int64_t nonce = 0;
};

/// Reserves the owner's next nonce and signs a contract call with it. The caller must be in a
/// transaction, so that a later failure releases the nonce and leaves no gap.
Outcome<SignedCall> sign_call(sql::Database& database, custody::Signer& signer,
                              const std::string& owner, Bytes data, uint64_t gas) {
    TRY(const auto rows, database.run(RESERVE_NONCE, {owner}));
    if (rows.empty()) {
        return Err(Error(INTERNAL_ERROR,
                         "cannot sign the payment's transaction: the account that sends it is "
                         "missing from the database; check the database for lost rows"));
    }
    const int64_t nonce = rows[0].number(0);
    auto raw = signer.sign({.owner = owner,
                            .stored_key = rows[0].text(1),
                            .nonce = static_cast<uint64_t>(nonce),
                            .gas = gas,
                            .data = std::move(data)});
    if (!raw) {
        return Err(Error(raw.error().forbidden ? SIGNING_POLICY_VIOLATION : SIGNER_UNAVAILABLE,
                         raw.error().text));
    }
    return SignedCall{.raw = *std::move(raw), .nonce = nonce};
}

/// Returns the hash that detects reuse of an idempotency key for a different request. It is stored
/// in the column `wish`, so its input format must not change.
std::string request_hash(const PaymentRequest& request) {
    std::string text = fmt::format("{}\n{}\n{}\n{}\n", to_string(request.kind),
                                   request.amount.to_decimal(), request.category, request.note);
    for (const std::string& id : request.users) {
        text += id + "\n";
    }
    return to_hex(crypto::keccak256(bytes_of(text)));
}

Error insufficient_funds(const Coin& coin, const uint256& available) {
    return {INSUFFICIENT_FUNDS,
            fmt::format("insufficient funds: available balance is {} {}",
                        money::format_amount(available, coin.decimals), coin.symbol)};
}

/// Locks a user's row until the current transaction ends.
Outcome<void> lock_user(sql::Database& database, const std::string& id) {
    TRY_VOID(database.run("UPDATE people SET nonce = nonce WHERE id = $1", {id}));
    return {};
}

}  // namespace

std::string_view to_string(Kind kind) noexcept {
    return KINDS[static_cast<size_t>(kind)];
}

std::string_view to_string(Payment::State state) noexcept {
    return STATES[static_cast<size_t>(state)];
}

Outcome<Payment> create_payment(sql::Database& database, custody::Signer& signer, const Coin& coin,
                                const User& caller, const PaymentRequest& request,
                                const uint256& balance) {
    TRY_VOID(validate_request(caller, request));
    return sql::transact(database, [&]() -> Outcome<Payment> {
        // The row lock serializes a user's requests, even across wallet instances.
        TRY_VOID(lock_user(database, caller.id));
        if (request.shared_by_admins) {
            TRY_VOID(lock_user(database, TREASURY_ID));
        }
        TRY(const auto existing, find_by_idempotency_key(database, caller, request));
        if (existing) {
            return *existing;
        }
        TRY(const auto users, recipient_addresses(database, caller, request));
        if (request.kind == Kind::transfer) {
            TRY(const uint256 pending, pending_transfer_total(database, caller));
            if (pending + request.amount > balance) {
                return Err(insufficient_funds(coin, balance - std::min(pending, balance)));
            }
        }
        Payment out{.id = new_id(),
                    .user = caller.id,
                    .kind = request.kind,
                    .receiver = request.users.size() == 1 ? request.users[0] : "",
                    .amount = request.amount,
                    .category = request.category,
                    .note = request.note,
                    .created_ms = now_ms()};
        const std::string owner = requires_admin(request.kind) ? TREASURY_ID : caller.id;
        TRY(const SignedCall signed_call,
            sign_call(database, signer, owner, encode_contract_call(request, users, out.id),
                      BASE_GAS + GAS_PER_RECIPIENT * users.size()));
        out.transaction = crypto::keccak256(signed_call.raw);
        TRY_VOID(database.run(
            INSERT_PAYMENT,
            {out.id, caller.id, request.idempotency_key, request_hash(request),
             std::string(to_string(request.kind)), out.receiver, request.amount.to_decimal(),
             request.category, request.note, owner, signed_call.nonce, to_hex0x(signed_call.raw),
             to_hex0x(out.transaction), static_cast<int64_t>(out.created_ms)}));
        return out;
    });
}

Outcome<std::vector<Payment>> create_treasury_payments(sql::Database& database,
                                                       custody::Signer& signer, const Coin& coin,
                                                       const User& admin,
                                                       std::span<const PaymentRequest> requests) {
    return sql::transact(database, [&]() -> Outcome<std::vector<Payment>> {
        std::vector<Payment> out;
        for (const PaymentRequest& request : requests) {
            ASSERT(requires_admin(request.kind));
            TRY(Payment payment, create_payment(database, signer, coin, admin, request, uint256{}));
            out.push_back(std::move(payment));
        }
        return out;
    });
}

Outcome<std::optional<Payment>> find_by_idempotency_key(sql::Database& database, const User& caller,
                                                        const PaymentRequest& request) {
    TRY(auto rows, database.run("SELECT id, wish FROM payments WHERE person = $1 AND once = $2",
                                {caller.id, request.idempotency_key}));
    if (!rows.empty() && rows[0].text(1) != request_hash(request)) {
        return Err(Error(IDEMPOTENCY_KEY_REUSED,
                         "this Idempotency-Key was used for another request; use a new key"));
    }
    if (rows.empty() && request.shared_by_admins) {
        TRY(rows, database.run(
                      "SELECT id FROM payments WHERE signer = 'office' AND once = $1 AND wish = $2",
                      {request.idempotency_key, request_hash(request)}));
    }
    return rows.empty() ? std::optional<Payment>{} : find_payment(database, rows[0].text(0));
}

Outcome<std::optional<Payment>> find_payment(sql::Database& database, const std::string& id) {
    TRY(const auto rows, database.run(std::string(SELECT_PAYMENT) + "id = $1", {id}));
    return rows.empty() ? std::nullopt : std::optional(payment_of(rows[0]));
}

Outcome<std::vector<PendingPayment>> pending_payments(sql::Database& database, int64_t limit) {
    TRY(const auto rows, database.run(SELECT_PENDING, {limit}));
    std::vector<PendingPayment> out;
    for (const sql::Row& row : rows) {
        out.push_back({.id = row.text(0),
                       .raw = row.text(1),
                       .transaction = fixed_from_hex<32>(row.text(2)).value_or(Hash{}),
                       .signer = row.text(3)});
    }
    return out;
}

Outcome<void> record_send_error(sql::Database& database, const std::string& id,
                                const std::string& error) {
    TRY_VOID(database.run(
        "UPDATE payments SET failure = $2 WHERE id = $1 AND state = 'sending' AND failure <> $2",
        {id, error}));
    return {};
}

Outcome<void> finish_payment(sql::Database& database, const std::string& id, uint64_t block,
                             const std::string& failure) {
    TRY_VOID(database.run(FINISH_PAYMENT, {id, std::string(failure.empty() ? "done" : "failed"),
                                           failure, static_cast<int64_t>(block)}));
    return {};
}

Outcome<Backlog> read_backlog(sql::Database& database) {
    TRY(const auto rows,
        database.run("SELECT count(*), min(created_ms) FROM payments WHERE state = 'sending'"));
    const auto count = static_cast<uint64_t>(rows[0].number(0));
    const auto oldest_ms = static_cast<uint64_t>(rows[0].number(1));
    return Backlog{.count = count, .oldest_age_ms = count == 0 ? 0 : now_ms() - oldest_ms};
}

Outcome<uint256> parse_coin_amount(const Coin& coin, std::string_view text) {
    const auto amount = money::parse_amount(text, coin.decimals);
    if (!amount) {
        return Err(Error(INVALID_AMOUNT, amount.error()));
    }
    return *amount;
}

}  // namespace otento::payments
