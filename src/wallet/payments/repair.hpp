// Resolves pending payments for which the ledger has no event: failed ones, and those whose nonce
// does not fit the ledger after the database or the ledger was restored.
#pragma once

#include <wallet/coin/node_client.hpp>
#include <wallet/payments/payments.hpp>

#include <span>
#include <vector>

namespace otento::payments {

/// What the sender and its repairs work with. The objects must outlive their users.
struct PaymentServices {
    sql::Database& database;
    coin::NodeClient& node;
    custody::Signer& signer;
    const Coin& coin;
};

/// A pending payment and what a node knows about its transaction.
struct CheckedPayment {
    PendingPayment payment{};
    coin::TransactionState state{};
};

/// Marks payments with a successful receipt as done, and stores their blocks as checkpoints.
[[nodiscard]] Outcome<void> finish_succeeded(const PaymentServices& services,
                                             std::span<const CheckedPayment> payments);
/// Marks payments whose transaction reverted as failed, with the contract's reason. A payment that
/// an earlier transaction has already made is done instead, and the treasury signs a mint that
/// exceeded the payroll key's allowance. The index must include their blocks.
[[nodiscard]] Outcome<void> finish_reverted(const PaymentServices& services,
                                            std::span<const CheckedPayment> payments);
/// Signs payments again whose nonce another transaction has used, unless an earlier transaction has
/// already made them. The index must include the blocks that the node had when it was asked.
[[nodiscard]] Outcome<void> reissue_displaced(const PaymentServices& services,
                                              std::span<const CheckedPayment> payments);
/// Sends transactions without effect for the nonces between the sender's next nonce on the ledger
/// and the payment's. Does nothing if a payment that has not failed holds one of them.
[[nodiscard]] Outcome<void> fill_nonce_gap(const PaymentServices& services,
                                           const CheckedPayment& first);

}  // namespace otento::payments
