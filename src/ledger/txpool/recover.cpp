#include <ledger/txpool/recover.hpp>

#include <common/crypto/keccak.hpp>

namespace otento::txpool {

using types::EncodedTransaction;
using types::RecoveredPtr;
using types::RecoveredTransaction;

namespace {

/// Decodes a transaction and applies the stateless checks. The sender is left unset.
Result<std::shared_ptr<RecoveredTransaction>, Rejection> decode(EncodedTransaction encoded,
                                                                const execution::Rules& rules,
                                                                size_t bytes_max) {
    if (encoded.encoded->size() > bytes_max) {
        return Err(PoolError::oversized);
    }
    TRY(types::Transaction tx, types::decode_transaction(*encoded.encoded));
    TRY_VOID(execution::validate_stateless(tx, rules));
    return std::make_shared<RecoveredTransaction>(
        RecoveredTransaction{std::move(encoded), std::move(tx), {}});
}

}  // namespace

std::vector<Result<RecoveredPtr, Rejection>> recover_each(
    std::span<const EncodedTransaction> encoded, const execution::Rules& rules, size_t bytes_max) {
    std::vector<Result<std::shared_ptr<RecoveredTransaction>, Rejection>> decoded;
    std::vector<const types::Transaction*> txs;
    std::vector<BytesView> unhashed;
    types::SenderHints hints;
    hints.each.reserve(encoded.size());
    txs.reserve(encoded.size());
    decoded.reserve(encoded.size());
    for (const EncodedTransaction& each : encoded) {
        decoded.push_back(decode(each, rules, bytes_max));
        if (decoded.back()) {
            txs.push_back(&(*decoded.back())->tx);
            hints.each.push_back(each.hint);
            if (each.hash.is_zero()) {
                unhashed.emplace_back(*each.encoded);
            }
        }
    }
    const auto senders = execution::recover_senders(txs, rules, &hints);
    std::vector<Hash> hashes(unhashed.size());
    crypto::keccak256_many(unhashed.data(), unhashed.size(), hashes.data());

    std::vector<Result<RecoveredPtr, Rejection>> out;
    out.reserve(encoded.size());
    auto sender = senders.begin();
    auto hint = hints.each.begin();
    auto hash = hashes.begin();
    for (auto& tx : decoded) {
        if (!tx) {
            out.emplace_back(Err(std::move(tx).error()));
            continue;
        }
        if ((*tx)->hash.is_zero()) {
            (*tx)->hash = *hash++;
        }
        (*tx)->hint = *hint++;
        if (const auto found = *sender++) {
            (*tx)->sender = *found;
            out.emplace_back(*std::move(tx));
        } else {
            out.emplace_back(Err(TxError::invalid_signature));
        }
    }
    return out;
}

std::vector<RecoveredPtr> recover_many(std::span<const EncodedTransaction> encoded,
                                       const execution::Rules& rules, size_t bytes_max) {
    std::vector<RecoveredPtr> out;
    for (auto& tx : recover_each(encoded, rules, bytes_max)) {
        if (tx) {
            out.push_back(*std::move(tx));
        }
    }
    return out;
}

}  // namespace otento::txpool
