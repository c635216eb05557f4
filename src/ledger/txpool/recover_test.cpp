#include <ledger/txpool/recover.hpp>

#include <common/crypto/secp256k1.hpp>

#include <gtest/gtest.h>

namespace otento::txpool {
namespace {

constexpr size_t BYTES_MAX = 1'000;

Hash secret_of(uint8_t number) {
    Hash out;
    out[31] = number;
    return out;
}

types::EncodedTransaction signed_by(uint8_t number, uint64_t nonce, size_t data = 0,
                                    bool badly = false) {
    types::Transaction tx;
    tx.chain_id = 1337;
    tx.nonce = nonce;
    tx.gas_limit = 100'000;
    tx.to = Address{};
    tx.data = Bytes(data, 0);
    types::sign(tx, secret_of(number));
    tx.r = badly ? crypto::SECP256K1_N : tx.r;
    return {.encoded = std::make_shared<const Bytes>(types::encode_transaction(tx)), .hash = {}};
}

TEST(Recover, returns_results_in_input_order) {
    execution::Rules rules;
    rules.chain_id = 1337;
    rules.evm.fork = evm::Fork::prague;
    std::vector<types::EncodedTransaction> given;
    for (uint8_t i = 0; i < 20; ++i) {
        given.push_back(signed_by(i + 1, i, i == 3 ? BYTES_MAX : 0, i == 11));
    }
    given[7].encoded = std::make_shared<const Bytes>(Bytes{0xc0});
    given[12].hash = secret_of(99);  // A hash supplied by the caller is trusted and not recomputed.

    const auto results = recover_each(given, rules, BYTES_MAX);
    ASSERT_EQ(results.size(), given.size());
    for (uint8_t i = 0; i < 20; ++i) {
        if (i == 3 || i == 7 || i == 11) {
            EXPECT_FALSE(results[i]) << int{i};
            continue;
        }
        ASSERT_TRUE(results[i]) << int{i} << to_string(results[i].error());
        const types::RecoveredTransaction& tx = **results[i];
        EXPECT_EQ(tx.tx.nonce, i);
        EXPECT_EQ(tx.sender, crypto::address_of(*crypto::public_key(secret_of(i + 1))));
        EXPECT_EQ(tx.hash, i == 12 ? secret_of(99) : types::transaction_hash(tx.tx));
    }
    EXPECT_EQ(results[3].error(), Rejection(PoolError::oversized));
    EXPECT_EQ(results[11].error(), Rejection(TxError::invalid_signature));
    EXPECT_EQ(recover_many(given, rules, BYTES_MAX).size(), given.size() - 3);
}

}  // namespace
}  // namespace otento::txpool
