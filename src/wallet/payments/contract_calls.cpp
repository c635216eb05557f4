#include <wallet/payments/contract_calls.hpp>

#include <common/base/hex.hpp>
#include <common/crypto/keccak.hpp>
#include <ledger/types/transaction.hpp>
#include <wallet/coin/coin.hpp>

#include <fmt/format.h>

namespace otento::payments {
namespace {

using store::now_ms;

constexpr uint64_t BASE_GAS = 300'000;
constexpr uint64_t GAS_PER_RECIPIENT = 60'000;

/// Returns the idempotency key without the attempt number, which ends a shared key as "#N".
std::string_view key_without_attempt(const PaymentRequest& request) {
    const std::string_view key = request.idempotency_key;
    const size_t mark = key.find_last_not_of("0123456789");
    const bool numbered = request.shared_by_admins && mark != std::string_view::npos &&
                          key[mark] == '#' && mark + 1 < key.size();
    return numbered ? key.substr(0, mark) : key;
}

/// Returns a payment's reference. The ledger stores it, so its input format must not change. The
/// secret keeps others from predicting a reference and using it up.
Hash reference_of(const Coin& coin, const User& caller, const PaymentRequest& request,
                  const Address& first_user, std::string_view salt) {
    return crypto::keccak256(bytes_of(
        fmt::format("reference\n{}\n{}\n{}\n{}\n{}\n{}", coin.reference_secret,
                    request.shared_by_admins ? "" : to_hex(caller.address), to_string(request.kind),
                    to_hex(first_user), salt, key_without_attempt(request))));
}

}  // namespace

Bytes encode_contract_call(const Coin& coin, const User& caller, const PaymentRequest& request,
                           const std::vector<Address>& users, std::string_view salt) {
    const bool is_reversal = request.shared_by_admins && request.category == REVERSAL_CATEGORY;
    const Hash ref = reference_of(coin, caller, request,
                                  users.empty() || is_reversal ? Address{} : users[0], salt);
    Bytes out;
    switch (request.kind) {
        case Kind::transfer:
            return coin::transfer(users[0], request.amount, ref);
        case Kind::mint:
            return coin::mint(users[0], request.amount, ref);
        case Kind::burn:
            return coin::burn(users[0], request.amount, ref);
        case Kind::bonus:
            out = coin::give_bonus(users[0], request.amount, coin::short_text(request.category),
                                   crypto::keccak256(bytes_of(request.note)));
            break;
        case Kind::grant:
            out = coin::grant_allowances(users, std::vector<uint256>(users.size(), request.amount));
            break;
        case Kind::mint_allowance:
            out = coin::set_mint_allowance(users[0], request.amount);
            break;
        case Kind::period:
            out = coin::begin_period();
            break;
        case Kind::pause:
        case Kind::resume:
            out = coin::pause(request.kind == Kind::pause);
            break;
    }
    if (request.kind != Kind::bonus && !request.category.empty()) {
        append(out, coin::short_text(request.category));
    }
    append(out, ref);
    return out;
}

uint64_t gas_limit_for(size_t users) noexcept {
    return BASE_GAS + GAS_PER_RECIPIENT * users;
}

std::string reference_in(BytesView data) {
    return data.size() < Hash::SIZE ? std::string() : to_hex(data.last(Hash::SIZE));
}

Outcome<std::vector<std::optional<LostTransaction>>> find_lost_transactions(
    sql::Database& database, std::span<const ContractCall> calls) {
    // The accounts of the issuer 'office' are the treasury's and the payroll key's.
    constexpr std::string_view SELECT = R"(
        SELECT raw, block, log_index, sender FROM lost_transactions l
        WHERE ref = $1 AND (sender = $2 OR 2 = (
            SELECT count(*) FROM people WHERE issuer = 'office' AND address IN (l.sender, $2))))";
    sql::Executions keys;
    for (const ContractCall& call : calls) {
        keys.push_back({reference_in(call.data), to_hex0x(call.sender)});
    }
    TRY(const auto found, database.run_each(SELECT, std::move(keys)));
    std::vector<std::optional<LostTransaction>> out(calls.size());
    for (size_t i = 0; i < calls.size(); ++i) {
        for (const sql::Row& row : found[i]) {
            const Bytes raw = from_hex(row.text("raw")).value_or(Bytes{});
            if (const auto transaction = types::decode_transaction(raw)) {
                out[i] = LostTransaction{
                    .raw = raw,
                    .call = {.sender = row.address("sender"), .data = transaction->data},
                    .nonce = static_cast<int64_t>(transaction->nonce),
                    .block = row.number("block"),
                    .log_index = row.number("log_index")};
            }
        }
    }
    return out;
}

Outcome<void> store_lost_transactions(sql::Database& database,
                                      std::span<const LostTransaction> lost) {
    constexpr std::string_view INSERT = R"(
        INSERT INTO lost_transactions(ref, sender, raw, block, log_index, tx)
        VALUES ($1, $2, $3, $4, $5, $6) ON CONFLICT DO NOTHING)";
    sql::Executions rows;
    for (const LostTransaction& one : lost) {
        rows.push_back({reference_in(one.call.data), to_hex0x(one.call.sender), to_hex0x(one.raw),
                        one.block, one.log_index, to_hex0x(crypto::keccak256(one.raw))});
    }
    TRY_VOID(database.run_each(INSERT, std::move(rows)));
    return {};
}

Outcome<void> adopt_lost_transaction(sql::Database& database, const std::string& id,
                                     const LostTransaction& lost) {
    constexpr std::string_view ADOPT = R"(
        UPDATE payments SET raw = $2, tx = $3, nonce = $4, block = $5, log_index = $6,
                            state = 'done', failure = '', replay = 0,
                            signer = coalesce((SELECT id FROM people WHERE address = $7), signer)
        WHERE id = $1 AND state NOT IN ('done', 'failed'))";
    return sql::transact(database, [&]() -> Outcome<void> {
        TRY_VOID(database.run(
            ADOPT, {id, to_hex0x(lost.raw), to_hex0x(crypto::keccak256(lost.raw)), lost.nonce,
                    lost.block, lost.log_index, to_hex0x(lost.call.sender)}));
        TRY_VOID(database.run("DELETE FROM lost_transactions WHERE ref = $1 AND sender = $2",
                              {reference_in(lost.call.data), to_hex0x(lost.call.sender)}));
        return {};
    });
}

Outcome<std::string> recover_treasury_payment(sql::Database& database, const LostTransaction& lost,
                                              Kind kind) {
    constexpr std::string_view INSERT = R"(
        INSERT INTO payments(id, person, once, wish, kind, receiver, amount, category, note, signer,
                             nonce, raw, tx, state, failure, block, created_ms)
        VALUES ($1, 'office', $2, '', $3, '', '0', '', '', 'office', 0, '', $1, 'sending', '', 0, $4))";
    const std::string id = store::new_id();
    return sql::transact(database, [&]() -> Outcome<std::string> {
        TRY_VOID(database.run(INSERT, {id, "recovered " + id, std::string(to_string(kind)),
                                       static_cast<int64_t>(now_ms())}));
        TRY_VOID(adopt_lost_transaction(database, id, lost));
        return id;
    });
}

}  // namespace otento::payments
