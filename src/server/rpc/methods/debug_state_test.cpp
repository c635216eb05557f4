// Tests debug_storageRangeAt, debug_dumpBlock and debug_dumpAddress.
// tests/e2e/node/large-results.mjs tests them on a stored state, where some addresses and keys are
// unknown.
#include <common/base/hex.hpp>
#include <common/crypto/keccak.hpp>
#include <server/rpc/testing/fixture.hpp>

#include <gtest/gtest.h>

namespace otento::rpc {
namespace {

using namespace literals;
using testing::member;
using testing::quoted;

class DebugStateTest : public testing::RpcTest {
  protected:
    using Slots = std::map<uint64_t, uint64_t>;
    static constexpr uint64_t SLOT_COUNT = 300;
    /// Stores the second word of its input in the slot that the first word names.
    const Address STORE = "0x00000000000000000000000000000000000000e2"_address;

    /// The genesis block sets slot n to n + 1. Block 1 changes slot 1, deletes slot 2 and adds
    /// slot 1000, in this order.
    DebugStateTest() {
        types::Genesis genesis = testing::test_genesis();
        genesis.alloc[STORE].code = "0x6020356000355500"_hex;
        for (uint64_t key = 0; key < SLOT_COUNT; ++key) {
            genesis.alloc[STORE].storage[word(key)] = word(key + 1);
            initial[key] = key + 1;
        }
        backend.chain = std::make_shared<testing::FakeChain>(genesis);
        chain().mine({store(0, 1, 77), store(1, 2, 0), store(2, 1000, 5), store(3, 0, 0)});
        chain().mine({});
        restart({.modules = {"debug", "eth"}});
    }

    static Hash word(uint64_t value) { return uint256{value}.to_be(); }
    [[nodiscard]] types::Transaction store(uint64_t nonce, uint64_t key, uint64_t value) const {
        Bytes input = to_bytes(word(key));
        append(input, word(value));
        return testing::transfer(nonce, STORE, input);
    }
    std::string range(uint64_t block, uint64_t index, const std::string& start, uint64_t count) {
        return call("debug_storageRangeAt", "[" + quoted(**chain().hash_of(block)) + "," +
                                                std::to_string(index) + "," + quoted(STORE) + "," +
                                                start + "," + std::to_string(count) + "]");
    }
    /// Follows `nextKey` through the storage and compares it, in order, with `expected`.
    void expect_storage(uint64_t block, uint64_t index, const Slots& expected) {
        std::map<Hash, std::string> entries;
        for (const auto& [key, value] : expected) {
            const Hash hash = crypto::keccak256(word(key));
            entries[hash] = quoted(hash) + ":{\"key\":" + quoted(word(key)) +
                            ",\"value\":" + quoted(word(value)) + "},";
        }
        std::string wanted;
        for (const auto& [hash, text] : entries) {
            wanted += text;
        }
        std::string found;
        for (std::string start = "\"0x\""; start != "null";) {
            const std::string page = range(block, index, start, 130);
            const std::string storage = member(page, "storage");
            found += storage.substr(1, storage.size() - 2) + ",";
            start = member(page, "nextKey");
        }
        EXPECT_TRUE(found == wanted) << "block " << block << ", index " << index;
    }

    Slots initial;
};

TEST_F(DebugStateTest, a_storage_range_shows_the_state_before_the_transaction) {
    Slots slots = initial;
    expect_storage(1, 0, slots);
    slots[1] = 77;
    expect_storage(1, 1, slots);
    slots.erase(2);
    expect_storage(1, 2, slots);
    slots[1000] = 5;
    expect_storage(1, 3, slots);
    slots.erase(0);
    expect_storage(2, 0, slots);
}

TEST_F(DebugStateTest, a_storage_range_starts_at_a_hashed_key) {
    const std::string hash = quoted(crypto::keccak256(word(1000)));
    EXPECT_EQ(
        member(range(1, 3, hash, 1), "storage"),
        "{" + hash + ":{\"key\":" + quoted(word(1000)) + ",\"value\":" + quoted(word(5)) + "}}");
    EXPECT_EQ(range(1, 3, hash, 0), "{\"storage\":{},\"nextKey\":" + hash + "}");
    EXPECT_EQ(call("debug_storageRangeAt", R"(["0x1",0,)" + quoted(Address{}) + R"(,"0x00",5])"),
              R"({"storage":{},"nextKey":null})");
}

TEST_F(DebugStateTest, a_storage_range_rejects_bad_parameters) {
    EXPECT_TRUE(
        range(1, 4, "\"0x\"", 1).starts_with("error -32000 transaction index 4 out of range"));
    EXPECT_EQ(range(0, 0, "\"0x\"", 1), "error -32000 genesis is not traceable");
    EXPECT_EQ(range(1, 0, quoted(Bytes(33, 0)), 1),
              "error -32602 invalid argument 3: the start key is longer than 32 bytes");
    chain().prune_state(0);
    EXPECT_TRUE(range(1, 0, "\"0x\"", 1).starts_with("error -32000 missing trie node"));
}

TEST_F(DebugStateTest, an_account_has_goquorums_form) {
    const std::string proof = call("eth_getProof", "[" + quoted(testing::READER) + ",[],\"0x1\"]");
    EXPECT_EQ(call("debug_dumpAddress", "[" + quoted(testing::READER) + ",\"0x1\"]"),
              R"({"balance":"0","nonce":0,"root":")" + member(proof, "storageHash").substr(3) +
                  R"(,"codeHash":")" + member(proof, "codeHash").substr(3) +
                  R"(,"code":"60005460005260206000f3","storage":{)" + quoted(Hash{}) +
                  R"(:"2a"}})");
    const std::string rich =
        call("debug_dumpAddress", "[" + quoted(testing::RICH) + ",\"latest\"]");
    EXPECT_EQ(member(rich, "balance"), "\"10000000000000000000\"");
    EXPECT_EQ(member(rich, "nonce"), "4");
    EXPECT_EQ(member(rich, "code"), "absent");
    EXPECT_EQ(member(rich, "storage"), "absent");
    EXPECT_EQ(call("debug_dumpAddress", "[" + quoted(Address{}) + ",\"0x0\"]"),
              "error -32000 error retrieving state");
}

TEST_F(DebugStateTest, a_block_dump_has_every_account) {
    const std::string dump = call("debug_dumpBlock", R"(["0x1","public"])");
    EXPECT_EQ(member(dump, "root"), '"' + to_hex((**chain().header(1)).state_root) + '"');
    for (const Address& address : {testing::RICH, testing::LOGGER, testing::READER, STORE}) {
        EXPECT_EQ(member(member(dump, "accounts"), to_hex0x(address)),
                  call("debug_dumpAddress", "[" + quoted(address) + ",\"0x1\"]"));
    }
    const std::string storage =
        member(member(member(dump, "accounts"), to_hex0x(STORE)), "storage");
    EXPECT_EQ(std::ranges::count(storage, ':'), SLOT_COUNT - 1);
    EXPECT_EQ(member(storage, to_hex0x(word(1))), "\"4d\"");
    EXPECT_EQ(call("debug_dumpBlock", R"(["0x9"])"), "error -32000 block #9 not found");
    EXPECT_TRUE(call("debug_dumpBlock", R"(["0x1","private"])").starts_with("error -32004 "));
    chain().break_disk();
    EXPECT_TRUE(call("debug_dumpBlock", R"(["latest"])").starts_with("error 4444 "));
}

}  // namespace
}  // namespace otento::rpc
