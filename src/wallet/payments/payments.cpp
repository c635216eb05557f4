#include <wallet/payments/payments.hpp>

#include <common/base/hex.hpp>
#include <common/base/utf8.hpp>
#include <common/crypto/keccak.hpp>
#include <wallet/money/amount.hpp>
#include <wallet/payments/payment_rows.hpp>

#include <fmt/format.h>

#include <algorithm>
#include <array>

namespace otento::payments {
namespace {

using store::now_ms;

constexpr std::array<std::string_view, 9> KINDS{
    "transfer", "bonus", "mint", "burn", "grant", "period", "pause", "resume", "mint_allowance"};
constexpr std::array<std::string_view, 3> STATES{"sending", "done", "failed"};

template <typename T, size_t N>
T enum_from(const std::array<std::string_view, N>& names, const std::string& text) {
    return static_cast<T>(std::ranges::find(names, text) - names.begin());
}

}  // namespace

Payment payment_of(const sql::Row& row) {
    const auto state = enum_from<Payment::State>(STATES, row.text("state"));
    return {.id = row.text("id"),
            .user = row.text("person"),
            .kind = enum_from<Kind>(KINDS, row.text("kind")),
            .receiver = row.text("receiver"),
            .amount = row.amount("amount"),
            .category = row.text("category"),
            .note = row.text("note"),
            .state = state,
            .failure = row.message("failure"),
            .transaction = row.hash("tx"),
            // A payment that a ledger restore undid keeps its old block for ordering.
            .block = state == Payment::State::sending ? 0 : row.natural("block"),
            .created_ms = row.natural("created_ms")};
}

// The hash is stored in the column `wish`, so its input format must not change.
std::string request_hash(const PaymentRequest& request) {
    std::string text = fmt::format("{}\n{}\n{}\n{}\n", to_string(request.kind),
                                   request.amount.to_decimal(), request.category, request.note);
    for (const std::string& id : request.users) {
        text += id + "\n";
    }
    return to_hex(crypto::keccak256(bytes_of(text)));
}

bool is_storable_text(std::string_view text) noexcept {
    while (!text.empty()) {
        const Utf8Character character = first_character(text);
        if (character.code == 0) {
            return false;
        }
        text.remove_prefix(character.size);
    }
    return true;
}

Error idempotency_key_reused() {
    return {IDEMPOTENCY_KEY_REUSED, msg::idempotency_key_reused()};
}

Outcome<std::vector<SigningAccount>> lock_accounts(sql::Database& database,
                                                   std::span<const std::string> ids) {
    sql::Executions keys;
    for (const std::string& id : ids) {
        keys.push_back({id});
    }
    TRY(const auto found,
        database.run_each(
            database.locking("SELECT address, sealed_key, nonce FROM people WHERE id = $1"),
            std::move(keys)));
    std::vector<SigningAccount> out;
    for (const std::vector<sql::Row>& rows : found) {
        if (rows.empty()) {
            return fail(INTERNAL_ERROR, msg::sender_missing());
        }
        out.push_back({.address = rows[0].address("address"),
                       .stored_key = rows[0].text("sealed_key"),
                       .nonce = rows[0].number("nonce")});
    }
    return out;
}

std::string_view to_string(Kind kind) noexcept {
    return KINDS[static_cast<size_t>(kind)];
}

std::string_view to_string(Payment::State state) noexcept {
    return STATES[static_cast<size_t>(state)];
}

Outcome<std::optional<Payment>> find_by_idempotency_key(sql::Database& database, const User& caller,
                                                        const PaymentRequest& request) {
    TRY(auto rows, database.run("SELECT id, wish FROM payments WHERE person = $1 AND once = $2",
                                {caller.id, request.idempotency_key}));
    if (!rows.empty() && rows[0].text("wish") != request_hash(request)) {
        return Err(idempotency_key_reused());
    }
    if (rows.empty() && request.shared_by_admins) {
        TRY(rows, database.run(
                      "SELECT id FROM payments WHERE signer = 'office' AND once = $1 AND wish = $2",
                      {request.idempotency_key, request_hash(request)}));
    }
    return rows.empty() ? std::optional<Payment>{} : find_payment(database, rows[0].text("id"));
}

Outcome<std::optional<Payment>> find_payment(sql::Database& database, const std::string& id) {
    TRY(const auto rows, database.run(std::string(SELECT_PAYMENT) + "id = $1", {id}));
    return rows.empty() ? std::nullopt : std::optional(payment_of(rows[0]));
}

Outcome<void> record_send_errors(sql::Database& database, sql::Executions errors) {
    constexpr std::string_view UPDATE = R"(
        UPDATE payments SET failure = $2
        WHERE id = $1 AND state NOT IN ('done', 'failed') AND failure <> $2)";
    if (errors.empty()) {
        return {};
    }
    return sql::transact(database, [&]() -> Outcome<void> {
        TRY_VOID(database.run_each(UPDATE, std::move(errors)));
        return {};
    });
}

Outcome<void> record_send_error(sql::Database& database, const std::string& id,
                                const Message& error) {
    return record_send_errors(database, {{id, error.stored()}});
}

Outcome<Backlog> read_backlog(sql::Database& database) {
    TRY(const auto rows, database.run("SELECT count(*) AS pending, min(created_ms) AS oldest_ms "
                                      "FROM payments WHERE state = 'sending'"));
    const auto count = rows[0].natural("pending");
    const auto oldest_ms = rows[0].natural("oldest_ms");
    return Backlog{.count = count,
                   .oldest_age_ms = count == 0 ? 0 : std::max(now_ms(), oldest_ms) - oldest_ms};
}

Outcome<Message> read_backlog_error(sql::Database& database) {
    TRY(const auto rows, database.run("SELECT failure FROM payments WHERE state = 'sending' AND "
                                      "failure <> '' ORDER BY created_ms LIMIT 1"));
    return rows.empty() ? Message() : rows[0].message();
}

Outcome<uint256> parse_coin_amount(const Coin& coin, std::string_view text) {
    return with_code(INVALID_AMOUNT, money::parse_amount(text, coin.decimals));
}

std::string with_symbol(const Coin& coin, const uint256& amount) {
    return money::format_amount(amount, coin.decimals) + " " + coin.symbol;
}

Outcome<uint256> read_available(sql::Database& database, const User& user,
                                const std::optional<uint256>& balance) {
    // One statement reads all, because the indexer confirms a payment and lowers the balance at
    // once.
    constexpr std::string_view SELECT = R"(
        SELECT 'balance' AS kind, amount FROM balances WHERE address = $2
        UNION ALL SELECT kind, amount FROM payments
        WHERE state = 'sending' AND signer = $1 AND kind = 'transfer'
        UNION ALL SELECT kind, amount FROM payments
        WHERE state = 'sending' AND signer = 'office' AND kind = 'burn' AND receiver = $1)";
    TRY(const auto rows, database.run(SELECT, {user.id, to_hex0x(user.address)}));
    uint256 indexed;
    uint256 pending;
    for (const sql::Row& row : rows) {
        uint256& sum = row.text("kind") == "balance" ? indexed : pending;
        sum = sum + row.amount("amount");
    }
    return balance.value_or(indexed) - std::min(balance.value_or(indexed), pending);
}

}  // namespace otento::payments
