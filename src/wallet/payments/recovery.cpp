#include <wallet/payments/recovery.hpp>

#include <common/base/hex.hpp>
#include <common/crypto/keccak.hpp>

#include <fmt/format.h>

namespace otento::payments {
namespace {

/// Returns an account ID. Keys are derived from it, so its input format must not change.
std::string derive_user_id(const AccountOrigin& origin, uint64_t generation) {
    const std::string text = fmt::format("user\n{}\n{}\n{}\n{}", generation, origin.issuer.size(),
                                         origin.issuer, origin.subject);
    return to_hex(crypto::keccak256(bytes_of(text))).substr(0, 32);
}

}  // namespace

Outcome<std::string> new_user_id(sql::Database& database, const AccountOrigin& origin) {
    for (uint64_t generation = 0;; ++generation) {
        std::string id = derive_user_id(origin, generation);
        TRY(const auto rows, database.run("SELECT 1 FROM people WHERE id = $1", {id}));
        if (rows.empty()) {
            return id;
        }
    }
}

Outcome<void> claim_lost_account(sql::Database& database, custody::Signer& signer,
                                 const std::string& user_id, const AccountOrigin& origin) {
    TRY(const std::string owner, new_user_id(database, origin));
    const auto key = signer.make_key(owner);
    if (!key) {
        return Err(Error(SIGNER_UNAVAILABLE, key.error()));
    }
    TRY_VOID(database.run(R"(
        INSERT INTO account_claims(address, owner, sealed_key, person) VALUES ($1, $2, $3, $4)
        ON CONFLICT DO NOTHING)",
                          {to_hex0x(key->address), owner, key->stored_key, user_id}));
    return {};
}

}  // namespace otento::payments
