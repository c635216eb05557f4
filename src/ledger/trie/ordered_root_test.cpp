#include <ledger/trie/ordered_root.hpp>

#include <common/base/hex.hpp>
#include <common/base/random.hpp>
#include <common/base/rlp.hpp>
#include <common/crypto/keccak.hpp>

#include <gtest/gtest.h>

#include <map>

namespace otento::trie {
namespace {

using namespace literals;

TEST(OrderedRoot, empty_list_has_the_known_root) {
    EXPECT_EQ(root_of({}), EMPTY_ROOT);
    EXPECT_EQ(EMPTY_ROOT, crypto::keccak256("80"_hex));
}

TEST(OrderedRoot, one_short_entry_is_hashed_although_below_32_bytes) {
    // Leaf [hp(80), 01] by hand: c4 82 20 80 01.
    const Bytes item{0x01};
    EXPECT_EQ(root_of(std::vector<BytesView>{item}), crypto::keccak256("c482208001"_hex));
}

TEST(OrderedRoot, list_root_equals_the_root_of_the_sorted_entries) {
    for (const size_t count : {2U, 3U, 16U, 17U, 127U, 128U, 129U, 300U, 70000U}) {
        std::vector<Bytes> items;
        std::map<Bytes, Bytes> sorted;
        for (size_t i = 0; i < count; ++i) {
            items.push_back(to_bytes(crypto::keccak256(bytes_of(std::to_string(i)))));
            items.back().resize(1 + i % 32);
            rlp::Writer key;
            sorted[key.uint(uint64_t{i}).take()] = items.back();
        }
        std::vector<KeyValue> entries;
        for (const auto& [key, value] : sorted) {
            entries.push_back({key, value});
        }
        EXPECT_EQ(root_of(std::vector<BytesView>(items.begin(), items.end())),
                  root_of_sorted(entries))
            << count;
    }
}

TEST(StackTrie, has_the_root_of_all_entries_at_once) {
    Random random(6);
    // Hashes; neighbours, whose nodes are embedded; few bits, which makes extensions.
    const std::function<Hash(uint64_t)> shapes[] = {
        [](uint64_t i) { return crypto::keccak256(uint256{i}.to_be()); },
        [](uint64_t i) { return uint256{i * 7}.to_be(); },
        [&](uint64_t) {
            const auto bit = [&] { return uint256{1} << static_cast<unsigned>(random.below(256)); };
            return (bit() | bit() | bit()).to_be();
        }};
    for (const auto& key_of : shapes) {
        for (const size_t count : {0U, 1U, 2U, 2047U, 2048U, 2049U, 20'000U}) {
            std::map<Hash, Bytes> sorted;
            while (sorted.size() < count) {
                const Hash key = key_of(sorted.size());
                sorted[key] = Bytes(random.below(4) == 0 ? 40 : 1, 1);
            }
            StackTrie trie;
            std::vector<KeyValue> entries;
            for (const auto& [key, value] : sorted) {
                trie.add(key, value);
                entries.push_back({key, value});
            }
            EXPECT_EQ(trie.root(), root_of_sorted(entries)) << count;
        }
    }
}

}  // namespace
}  // namespace otento::trie
