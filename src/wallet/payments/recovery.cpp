#include <wallet/payments/recovery.hpp>

#include <common/base/hex.hpp>
#include <common/crypto/keccak.hpp>
#include <wallet/payments/payments.hpp>

#include <fmt/format.h>

#include <numeric>

namespace otento::payments {
namespace {

using store::now_ms;

constexpr std::string_view CLEAR_OWNERLESS = R"(
    UPDATE balances SET ownerless = 0 WHERE address = $1)";
constexpr std::string_view SELECT_OWNED_AGAIN = R"(
    SELECT address FROM balances b WHERE ownerless = 1 AND EXISTS (
        SELECT 1 FROM people u WHERE u.address = b.address AND u.issuer <> 'recovered'))";

// A user who had an identity before the lost account received coins cannot be its owner, because
// that identity led to the user's own account. The address has passed to another person since.
constexpr std::string_view SELECT_CLAIMED = R"(
    SELECT c.owner, c.address, c.sealed_key, c.person, u.name, b.amount
    FROM balances b CROSS JOIN account_claims c CROSS JOIN people u
    WHERE b.ownerless = 1 AND c.address = b.address AND u.id = c.person AND u.active = 1
      AND c.proven_ms >= (SELECT at_ms FROM entries WHERE receiver = b.address
                          ORDER BY block LIMIT 1)
      AND NOT EXISTS (SELECT 1 FROM people o WHERE o.id = c.owner AND o.issuer <> 'recovered')
      AND NOT EXISTS (SELECT 1 FROM payments p WHERE p.signer = c.owner AND p.state = 'sending'))";

/// The nonce is corrected when a node rejects the account's first transaction.
constexpr std::string_view INSERT_RECOVERED = R"(
    INSERT INTO people(id, issuer, subject, name, email, role, active, address, sealed_key, nonce,
                       created_ms)
    VALUES ($1, 'recovered', $1, $2, '', 'user', 0, $3, $4, 0, $5)
    ON CONFLICT DO NOTHING)";

/// The time between two attempts to move an account's coins, for example while the coin is paused.
constexpr uint64_t RECOVERY_RETRY_MS = 60'000;

Outcome<void> recover_account(sql::Database& database, custody::Signer& signer, const Coin& coin,
                              const sql::Row& claim) {
    const User lost{
        .id = claim.text("owner"), .name = claim.text("name"), .address = claim.address("address")};
    const uint256 balance = claim.amount("amount");
    TRY_VOID(
        database.run(INSERT_RECOVERED, {lost.id, lost.name, claim.text("address"),
                                        claim.text("sealed_key"), static_cast<int64_t>(now_ms())}));
    TRY_VOID(create_payment(
        database, signer, coin, lost,
        {.users = {claim.text("person")},
         .amount = balance,
         .note = "Coins recovered after a database restore",
         .idempotency_key =
             fmt::format("recovery {} {}", now_ms() / RECOVERY_RETRY_MS, claim.text("amount"))},
        balance));
    return {};
}

}  // namespace

Outcome<void> claim_lost_account(sql::Database& database, custody::Signer& signer,
                                 const std::string& user_id, const users::AccountOrigin& origin) {
    TRY(const std::string owner, users::new_user_id(database, origin));
    const auto key = signer.make_key(owner);
    if (!key) {
        return fail(SIGNER_UNAVAILABLE, key.error());
    }
    TRY_VOID(database.run(
        R"(
        INSERT INTO account_claims(address, owner, sealed_key, person, proven_ms)
        VALUES ($1, $2, $3, $4, $5)
        ON CONFLICT (address) DO UPDATE SET person = excluded.person, proven_ms = excluded.proven_ms)",
        {to_hex0x(key->address), owner, key->stored_key, user_id, static_cast<int64_t>(now_ms())}));
    return {};
}

Outcome<void> recover_lost_accounts(sql::Database& database, custody::Signer& signer,
                                    const Coin& coin) {
    TRY(const auto owned, database.run(SELECT_OWNED_AGAIN));
    for (const sql::Row& row : owned) {
        TRY_VOID(database.run(CLEAR_OWNERLESS, {row.text()}));
    }
    TRY(const auto claims, database.run(SELECT_CLAIMED));
    Outcome<void> out;
    for (const sql::Row& claim : claims) {
        if (auto recovered = recover_account(database, signer, coin, claim); !recovered) {
            out = std::move(recovered);
        }
    }
    return out;
}

}  // namespace otento::payments
