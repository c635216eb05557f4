#include <wallet/history/proofs.hpp>

#include <common/base/hex.hpp>

#include <algorithm>

namespace otento::history {
namespace {

using users::Role;

/// The storage slot of the mapping of balances, which is the first variable of contracts/Coin.sol
/// (inherited from OpenZeppelin's ERC20).
constexpr uint64_t BALANCES_SLOT = 0;

/// Returns true if one of the transaction's entries is visible to `caller`. The table has no index
/// of transactions, so the block number selects the rows.
Outcome<bool> may_see_transaction(sql::Database& database, const User& caller, uint64_t block,
                                  const Hash& transaction) {
    TRY(const auto rows,
        database.run("SELECT kind, sender, receiver FROM entries WHERE block = $1 AND tx = $2",
                     {static_cast<int64_t>(block), to_hex0x(transaction)}));
    TRY(auto accounts, users::merged_accounts(database, caller.id));
    accounts.push_back(caller);
    const auto is_own = [&](std::string_view address) {
        return std::ranges::any_of(
            accounts, [&](const User& account) { return to_hex0x(account.address) == address; });
    };
    return std::ranges::any_of(rows, [&](const sql::Row& row) {
        return caller.role != Role::user || row.text("kind") == "bonus" ||
               is_own(row.text("sender")) || is_own(row.text("receiver"));
    });
}

Outcome<std::string> proof_file_of(Result<std::string, coin::ProofError> response) {
    if (response) {
        return *std::move(response);
    }
    switch (response.error().kind) {
        case coin::ProofError::Kind::not_attested_yet:
            return fail(NOT_ATTESTED_YET, msg::not_attested_yet());
        case coin::ProofError::Kind::not_set_up:
            return fail(ATTESTATION_NOT_SET_UP, msg::attestation_missing());
        case coin::ProofError::Kind::other:
            break;
    }
    return fail(CHAIN_UNAVAILABLE, msg::proof_missing({.cause = response.error().message}));
}

}  // namespace

Outcome<std::string> prove_transaction(sql::Database& database, coin::NodeClient& node,
                                       const User& caller, const Hash& transaction) {
    const auto receipts = node.receipts({&transaction, 1});
    if (!receipts) {
        return fail(CHAIN_UNAVAILABLE, receipts.error());
    }
    if (const std::optional<coin::Receipt>& receipt = receipts->front()) {
        TRY(const bool allowed, may_see_transaction(database, caller, receipt->block, transaction));
        if (allowed) {
            return proof_file_of(node.transaction_proof(transaction));
        }
    }
    return fail(TRANSACTION_NOT_FOUND, msg::transaction_not_visible());
}

Outcome<std::string> prove_balance(coin::NodeClient& node, const Address& contract,
                                   const User& holder) {
    return proof_file_of(node.token_balance_proof(
        {.contract = contract, .holder = holder.address, .mapping_slot = BALANCES_SLOT}));
}

}  // namespace otento::history
