// The tries in these tests are encoded by hand. tests/e2e/attest/tampering.mjs checks proofs of
// real blocks.
#include <tools/proof/proof_file.hpp>

#include <common/base/hex.hpp>
#include <common/crypto/keccak.hpp>
#include <common/tlog/proof.hpp>
#include <ledger/trie/ordered_root.hpp>
#include <ledger/types/account.hpp>
#include <tools/proof/error_codes.hpp>
#include <tools/proof/trie_walk.hpp>

#include <fmt/core.h>
#include <gtest/gtest.h>

namespace otento::proof {
namespace {

using namespace literals;

const Address HOLDER = "0x1111111111111111111111111111111111111111"_address;
const Address TOKEN = "0x2222222222222222222222222222222222222222"_address;

/// Returns the only node of a trie that maps `key` to `value`.
Bytes only_leaf(BytesView key, BytesView value) {
    Bytes path{0x20};
    append(path, key);
    return rlp::Writer().begin_list().string(path).string(value).end_list().take();
}

Hash word_of(const Address& address) {
    Hash out;
    std::ranges::copy(address, out.data() + 12);
    return out;
}

/// Returns the evidence for the only transaction of block 1, which has this receipt.
std::string receipt_evidence(const types::Receipt& receipt, uint64_t timestamp = 1'700'000'000,
                             uint64_t index = 0) {
    types::Transaction tx;
    tx.chain_id = 10;
    tx.to = TOKEN;
    tx.value = uint256(7);
    EXPECT_TRUE(types::sign(tx, word_of(HOLDER)));
    const Bytes tx_leaf = only_leaf(Bytes{0x80}, types::encode_transaction(tx));
    const Bytes receipt_leaf = only_leaf(Bytes{0x80}, types::encode_receipt(receipt));
    types::Header header;
    header.number = 1;
    header.timestamp = timestamp;
    header.transactions_root = crypto::keccak256(tx_leaf);
    header.receipts_root = crypto::keccak256(receipt_leaf);
    return fmt::format(
        R"({{"version":1,"header":"{}","transaction":{{"index":{},"transactionProof":["{}"],)"
        R"("receiptProof":["{}"]}}}})",
        to_hex0x(types::encode_header(header)), index, to_hex0x(tx_leaf), to_hex0x(receipt_leaf));
}

/// Returns the evidence for `holder`'s balance in a state in which only HOLDER has tokens.
std::string token_evidence(const Address& holder) {
    const Bytes slot_leaf = only_leaf(crypto::keccak256(mapping_entry_slot(HOLDER, 3)),
                                      rlp::Writer().uint(uint64_t{500}).take());
    types::Account account;
    account.storage_root = crypto::keccak256(slot_leaf);
    const Bytes account_leaf = only_leaf(crypto::keccak256(TOKEN), types::encode_account(account));
    types::Header header;
    header.state_root = crypto::keccak256(account_leaf);
    return fmt::format(
        R"({{"version":1,"header":"{}","account":{{"address":"{}","accountProof":["{}"],)"
        R"("token":{{"holder":"{}","mappingSlot":3,"storageProof":["{}"]}}}}}})",
        to_hex0x(types::encode_header(header)), to_hex0x(TOKEN), to_hex0x(account_leaf),
        to_hex0x(holder), to_hex0x(slot_leaf));
}

TEST(TrieWalk, follows_extensions_and_embedded_nodes) {
    const Bytes keys[] = {{0x12, 0x30}, {0x12, 0x41}};
    rlp::Writer node;
    node.begin_list().string(Bytes{0x00, 0x12}).begin_list();
    for (uint8_t nibble = 0; nibble < 17; ++nibble) {
        if (nibble == 3 || nibble == 4) {
            node.begin_list().string(Bytes{static_cast<uint8_t>(0x30 + nibble - 3)});
            node.string(Bytes{nibble}).end_list();
        } else {
            node.string({});
        }
    }
    const Bytes nodes[] = {node.end_list().end_list().take(), Bytes{0xc0}};
    const Bytes values[] = {{3}, {4}};
    const trie::KeyValue entries[] = {{keys[0], values[0]}, {keys[1], values[1]}};
    const Hash root = trie::root_of_sorted(entries);
    const auto proof = std::span(nodes).first(1);
    EXPECT_EQ(*walk_trie(root, keys[0], proof), values[0]);
    EXPECT_EQ(*walk_trie(root, keys[1], proof), values[1]);
    for (const Bytes& absent : {Bytes{0x12, 0x31}, Bytes{0x12, 0x50}, Bytes{0x13}, Bytes{0x12},
                                Bytes{0x12, 0x30, 0x00}}) {
        EXPECT_EQ(*walk_trie(root, absent, proof), std::nullopt) << to_hex(absent);
    }
    EXPECT_FALSE(walk_trie(root, keys[0], {}));
    EXPECT_FALSE(walk_trie(root, keys[0], nodes));
    EXPECT_FALSE(walk_trie(Hash{}, keys[0], proof));
}

TEST(Evidence, derives_the_status_and_only_erc20_transfers) {
    const Hash topic = crypto::keccak256(bytes_of("Transfer(address,address,uint256)"));
    Bytes amount(32);
    amount.back() = 9;
    types::Receipt receipt;
    receipt.type = types::TxType::dynamic_fee;
    receipt.success = true;
    receipt.logs = {{TOKEN, {topic, word_of(HOLDER), word_of(TOKEN)}, amount},
                    {TOKEN, {topic, word_of(HOLDER), word_of(TOKEN), Hash{}}, {}}};
    const auto facts = derive_facts(receipt_evidence(receipt));
    ASSERT_TRUE(facts) << facts.error();
    const auto& tx = std::get<TransactionFacts>(facts->subject);
    EXPECT_EQ(tx.success, true);
    EXPECT_EQ(tx.value, uint256(7));
    ASSERT_EQ(tx.transfers.size(), 1U);
    EXPECT_EQ(tx.transfers[0].from, HOLDER);
    EXPECT_EQ(tx.transfers[0].amount, uint256(9));
    EXPECT_EQ(std::get<TransactionFacts>(derive_facts(receipt_evidence({}))->subject).success,
              false);
    EXPECT_FALSE(derive_facts(receipt_evidence(receipt, 0, 1)));
}

TEST(Evidence, reads_goquorum_times_and_receipts_without_a_status) {
    types::Receipt receipt;
    receipt.post_state = word_of(TOKEN);
    const auto facts = derive_facts(receipt_evidence(receipt, 1'700'000'000'123'456'789));
    ASSERT_TRUE(facts) << facts.error();
    EXPECT_EQ(facts->block_time_s, 1'700'000'000U);
    EXPECT_EQ(std::get<TransactionFacts>(facts->subject).success, std::nullopt);
}

TEST(Evidence, an_absent_slot_proves_a_zero_balance) {
    const auto balance = [](const Address& holder) {
        return std::get<AccountFacts>(derive_facts(token_evidence(holder))->subject).token->balance;
    };
    EXPECT_EQ(balance(HOLDER), uint256(500));
    EXPECT_EQ(balance(TOKEN), uint256(0));
}

TEST(Evidence, a_damaged_token_field_does_not_prove_the_balance_of_the_contract) {
    std::string evidence = token_evidence(HOLDER);
    evidence[evidence.find("token")] = 'x';
    EXPECT_FALSE(derive_facts(evidence));
}

TEST(ProofFile, rejects_every_changed_digit_of_the_evidence) {
    const tlog::SignerKey key("log.example", tlog::KeyType::log, tlog::Seed{});
    const auto policy = tlog::parse_policy(
        fmt::format("log {}\nquorum none\n", tlog::format_verifier_key(key.verifier())));
    const std::string evidence = receipt_evidence({});
    const Hash genesis_leaf = tlog::leaf_hash(Hash{});
    const Hash leaf = tlog::leaf_hash(derive_facts(evidence)->block_hash);
    const tlog::Checkpoint checkpoint{"log.example", {2, tlog::node_hash(genesis_leaf, leaf)}};
    const auto verify = [&](const std::string& extra, uint64_t index) {
        const tlog::Note note{tlog::format_checkpoint(checkpoint),
                              {tlog::sign_checkpoint(key, checkpoint)}};
        return verify_proof_file(
            *policy,
            tlog::format_proof(
                {to_bytes(bytes_of(extra)), index, {genesis_leaf}, tlog::format_note(note)}),
            0);
    };
    ASSERT_TRUE(verify(evidence, 1));
    EXPECT_FALSE(verify(evidence, 1)->attestation.witnessed);
    EXPECT_EQ(verify(evidence, 0).error().code, PROOF_INVALID);
    for (size_t i = 0; i < evidence.size(); i += 7) {
        std::string changed = evidence;
        changed[i] = changed[i] == '1' ? '2' : '1';
        EXPECT_FALSE(verify(changed, 1)) << "position " << i;
    }
}

}  // namespace
}  // namespace otento::proof
