// Turns payment requests into contract calls, and recognizes calls that the ledger has executed
// although the database has no payment for them.
#pragma once

#include <wallet/payments/payments.hpp>

#include <optional>
#include <span>
#include <vector>

namespace otento::payments {

/// The category of a transfer or burn that reverses another payment. With a shared idempotency key,
/// its reference depends only on that key, so it stays the same after accounts are merged.
inline constexpr std::string_view REVERSAL_CATEGORY = "reversal";

/// Returns the call data for a request. It ends with the payment's reference, which is derived from
/// the idempotency key, so a request has the same reference after a database restore. The contract
/// executes a transfer, mint or burn only once per reference, and ignores it in other calls.
/// If a grant or a new period has a category, that text precedes the reference as one word.
/// @param users  The addresses of the users that the request names.
/// @param salt   Gives the request another reference if it is not empty.
[[nodiscard]] Bytes encode_contract_call(const Coin& coin, const User& caller,
                                         const PaymentRequest& request,
                                         const std::vector<Address>& users, std::string_view salt);
/// Returns the gas limit for a call that names this many users.
[[nodiscard]] uint64_t gas_limit_for(size_t users) noexcept;
/// Returns the reference at the end of call data in hexadecimal, or "" if the data is too short.
[[nodiscard]] std::string reference_in(BytesView data);

/// A contract call and the account that makes it.
struct ContractCall {
    Address sender{};
    Bytes data{};
};

/// A successful transaction for which the database has no payment.
struct LostTransaction {
    Bytes raw{};
    ContractCall call{};
    int64_t nonce = 0;
    int64_t block = 0;
    int64_t log_index = 0;
};

/// Returns, for each call, the lost transaction with the same sender and reference, if there is
/// one. The treasury and the payroll key count as one sender. The transaction's call data differs
/// if the idempotency key was used for another request.
[[nodiscard]] Outcome<std::vector<std::optional<LostTransaction>>> find_lost_transactions(
    sql::Database& database, std::span<const ContractCall> calls);
/// Stores lost transactions. Of several with one sender and reference, it keeps the first.
[[nodiscard]] Outcome<void> store_lost_transactions(sql::Database& database,
                                                    std::span<const LostTransaction> lost);
/// Makes `lost` the transaction of the pending payment `id`, and marks that payment as done.
[[nodiscard]] Outcome<void> adopt_lost_transaction(sql::Database& database, const std::string& id,
                                                   const LostTransaction& lost);
/// Stores a lost transaction of the treasury as a successful payment, so that the wallet sends it
/// again after a ledger restore. Returns the payment's ID.
[[nodiscard]] Outcome<std::string> recover_treasury_payment(sql::Database& database,
                                                            const LostTransaction& lost, Kind kind);

}  // namespace otento::payments
