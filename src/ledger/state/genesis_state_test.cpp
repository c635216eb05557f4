// Tests that writing a genesis state in batches gives the same state as one block that creates all
// the accounts.
#include <common/crypto/keccak.hpp>
#include <common/disk/testing/temporary_directory.hpp>
#include <ledger/state/genesis_state.hpp>
#include <ledger/state/memory_state.hpp>

#include <gtest/gtest.h>

namespace otento::state {
namespace {

class GenesisStateTest : public ::testing::Test {
  protected:
    disk::testing::TemporaryDirectory directory;

    [[nodiscard]] std::unique_ptr<database::KeyValueStore> open(const std::string& name) const {
        auto opened = database::KeyValueStore::open(
            {.path = directory.path() + "/" + name, .column_families = Store::column_families()});
        EXPECT_TRUE(opened);
        return *std::move(opened);
    }
    static void write(database::KeyValueStore& kv, const types::Genesis& genesis) {
        const auto store = *Store::open(kv, 0, {});
        const auto root = store->write_genesis(genesis);
        ASSERT_TRUE(root);
        EXPECT_EQ(*root, genesis_root(genesis));
        auto batch = kv.batch();
        store->stage_head(batch);
        ASSERT_TRUE(kv.commit(batch));
    }
    /// Commits the genesis accounts as if they were the changes of one block.
    static void commit(database::KeyValueStore& kv, const types::Genesis& genesis) {
        StateDiff diff;
        for (const auto& [address, account] : genesis.alloc) {
            AccountDiff& out = diff.accounts[address];
            out.nonce = account.nonce;
            out.balance = account.balance;
            out.code_hash = types::EMPTY_CODE_HASH;
            if (!account.code.empty()) {
                out.code_hash = crypto::keccak256(account.code);
                out.code = std::make_shared<const Bytes>(account.code);
            }
            out.storage = account.storage;
        }
        const auto store = *Store::open(kv, 0, {});
        const auto layer = *store->compute_layer(nullptr, 0, diff);
        auto batch = kv.batch();
        ASSERT_TRUE(store->stage_commit(layer, batch));
        ASSERT_TRUE(kv.commit(batch));
        store->finish_commit(layer);
    }
    static std::map<Bytes, Bytes> content(const database::KeyValueStore& kv) {
        std::map<Bytes, Bytes> out;
        for (uint8_t column = 0; column < Store::column_families().size(); ++column) {
            auto at = kv.iterate(column);
            for (at.seek_to_first(); at.valid(); at.next()) {
                Bytes key{column};
                append(key, at.key());
                out.emplace(std::move(key), to_bytes(at.value()));
            }
        }
        return out;
    }
    static types::Genesis many(uint64_t accounts, uint64_t slots) {
        types::Genesis out;
        for (uint64_t i = 1; i <= accounts; ++i) {
            out.alloc[uint256{i}.to_address()] = {
                .nonce = i % 3, .balance = i % 7, .code = {}, .storage = {}};
        }
        types::GenesisAccount& contract = out.alloc[uint256{77}.to_address()];
        contract.code = {1, 2, 3};
        for (uint64_t i = 0; i < slots; ++i) {
            contract.storage[uint256{i}.to_be()] = uint256{i % 50}.to_be();
        }
        out.alloc[uint256{78}.to_address()].storage[Hash{}] = uint256{1}.to_be();
        return out;
    }
};

TEST_F(GenesisStateTest, is_that_of_a_block_however_many_accounts_there_are) {
    for (const auto& genesis : {types::Genesis{}, many(40, 40), many(40'000, 20'000)}) {
        const std::string name = std::to_string(genesis.alloc.size());
        const auto written = open("written" + name);
        const auto committed = open("committed" + name);
        write(*written, genesis);
        commit(*committed, genesis);
        EXPECT_EQ(content(*written), content(*committed)) << name;
    }
}

TEST_F(GenesisStateTest, nothing_of_an_interrupted_attempt_stays) {
    const auto kv = open("interrupted");
    ASSERT_TRUE((*Store::open(*kv, 0, {}))->write_genesis(many(500, 100)));
    EXPECT_FALSE((*Store::open(*kv, 0, {}))->initialized());
    write(*kv, many(40, 40));
    const auto clean = open("clean");
    write(*clean, many(40, 40));
    EXPECT_EQ(content(*kv), content(*clean));
}

}  // namespace
}  // namespace otento::state
