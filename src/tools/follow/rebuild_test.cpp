// Blocks from their JSON: of a GoQuorum chain, of every transaction type, and with faults.
#include <common/base/hex.hpp>
#include <common/crypto/keccak.hpp>
#include <ledger/eth_json/forms.hpp>
#include <tools/follow/rebuild.hpp>

#include <gtest/gtest.h>

namespace otento::follow {
namespace {

using types::Block;
using types::Transaction;

Transaction sample(types::TxType type) {
    Transaction tx;
    tx.type = type;
    tx.chain_id = 10;
    tx.nonce = 7;
    tx.gas_limit = 21'000;
    tx.value = 5;
    tx.data = {1, 2, 3};
    tx.to = Address{};
    if (type == types::TxType::access_list) {
        tx.access_list = {{.address = {}, .storage_keys = {Hash{}}}};
    }
    const bool signed_well = types::sign(tx, crypto::keccak256(bytes_of("key")));
    EXPECT_TRUE(signed_well);
    return tx;
}

Block sample_block() {
    Block block;
    block.header.number = 9;
    block.header.gas_limit = 700'000'000;
    block.header.timestamp = 1'795'330'293'913'262'531;
    block.header.difficulty = 131'072;
    block.header.extra_data = {1, 2, 3};
    block.transactions = {sample(types::TxType::legacy), sample(types::TxType::access_list)};
    Transaction creation = sample(types::TxType::legacy);
    creation.to.reset();
    EXPECT_TRUE(types::sign(creation, crypto::keccak256(bytes_of("key"))));
    block.transactions.push_back(creation);
    return block;
}

std::string json_of(const Block& block) {
    std::vector<Hash> hashes;
    for (const Transaction& tx : block.transactions) {
        hashes.push_back(types::transaction_hash(tx));
    }
    const std::vector<Address> senders(hashes.size());
    jsonrpc::Writer out;
    eth_json::write_block(out, block,
                          {.hash = types::header_hash(block.header),
                           .tx_hashes = hashes,
                           .senders = senders,
                           .full = true});
    return out.take();
}

Result<Bytes, std::string> rebuild(const std::string& json) {
    const auto document = jsonrpc::parse(json);
    return rebuild_block(document->root());
}

std::string replaced(std::string text, std::string_view what, std::string_view with) {
    const size_t at = text.find(what);
    EXPECT_NE(at, std::string::npos) << what;
    return text.replace(at, what.size(), with);
}

TEST(RebuildBlock, gives_the_blocks_rlp) {
    const Block block = sample_block();
    const auto rebuilt = rebuild(json_of(block));
    ASSERT_TRUE(rebuilt.has_value()) << rebuilt.error();
    EXPECT_EQ(to_hex(*rebuilt), to_hex(types::encode_block(block)));
}

TEST(RebuildBlock, knows_the_forks_of_our_own_rules) {
    Block block = sample_block();
    block.header.base_fee_per_gas = 0;
    block.header.withdrawals_root = Hash{};
    block.header.blob_gas_used = 0;
    block.header.excess_blob_gas = 1;
    block.header.parent_beacon_block_root = Hash{};
    block.header.requests_hash = Hash{};
    block.withdrawals = {{.index = 1, .validator_index = 2, .address = {}, .amount_gwei = 3}};
    for (const auto type :
         {types::TxType::dynamic_fee, types::TxType::blob, types::TxType::set_code}) {
        Transaction tx = sample(type);
        if (type == types::TxType::blob) {
            tx.max_fee_per_blob_gas = 9;
            tx.blob_versioned_hashes = {Hash{}, Hash{}};
        } else if (type == types::TxType::set_code) {
            tx.authorization_list.emplace_back();
            tx.authorization_list[0].y_parity = 1;
        }
        EXPECT_TRUE(types::sign(tx, crypto::keccak256(bytes_of("key"))));
        block.transactions.push_back(tx);
    }
    const auto rebuilt = rebuild(json_of(block));
    ASSERT_TRUE(rebuilt.has_value()) << rebuilt.error();
    EXPECT_EQ(to_hex(*rebuilt), to_hex(types::encode_block(block)));
}

TEST(RebuildBlock, a_changed_header_field_is_noticed) {
    const std::string json = json_of(sample_block());
    const auto rebuilt = rebuild(replaced(json, R"("gasUsed":"0x0")", R"("gasUsed":"0x1")"));
    ASSERT_FALSE(rebuilt.has_value());
    EXPECT_TRUE(rebuilt.error().starts_with("has the reported hash 0x")) << rebuilt.error();
}

TEST(RebuildBlock, a_changed_transaction_is_named) {
    const std::string json = json_of(sample_block());
    const auto rebuilt = rebuild(replaced(json, R"("value":"0x5")", R"("value":"0x6")"));
    ASSERT_FALSE(rebuilt.has_value());
    EXPECT_TRUE(rebuilt.error().starts_with("transaction 0 has the reported hash 0x"))
        << rebuilt.error();
}

TEST(RebuildBlock, hostile_json_is_an_error) {
    const std::string json = json_of(sample_block());
    for (const std::string& text : {std::string("null"), std::string("[]"), std::string("{}"),
                                    replaced(json, R"("transactions":[)", R"("transactions":[7,)"),
                                    replaced(json, R"("uncles":[])", R"("uncles":["0x00"])"),
                                    replaced(json, R"("extraData":"0x)", R"("extraData":"0)"),
                                    replaced(json, R"("number":")", R"("number":"00)"),
                                    replaced(json, R"("miner":"0x00)", R"("miner":"0x)"),
                                    replaced(json, R"("parentHash")", R"("motherHash")"),
                                    replaced(json, R"("type":"0x1")", R"("type":"0x3")")}) {
        EXPECT_FALSE(rebuild(text).has_value()) << text.substr(0, 100);
    }
}

}  // namespace
}  // namespace otento::follow
