#include <ledger/chain/recent_blocks.hpp>

#include <gtest/gtest.h>

namespace otento::chain {
namespace {

std::shared_ptr<const ExecutedBlock> block_of(uint64_t number, size_t transactions,
                                              size_t log_bytes = 0) {
    Block block;
    block.header.number = number;
    block.transactions.resize(transactions);
    auto out = std::make_shared<ExecutedBlock>();
    out->block = std::make_shared<const Block>(std::move(block));
    out->receipts.resize(transactions);
    for (Receipt& receipt : out->receipts) {
        receipt.logs.push_back({.address = {}, .topics = {}, .data = Bytes(log_bytes, 1)});
    }
    return out;
}

TEST(RecentBlocks, the_least_recently_used_leaves_first) {
    RecentBlocks recent(3, size_t{1} << 30);
    for (uint64_t number = 1; number <= 3; ++number) {
        recent.put(block_of(number, 1));
    }
    EXPECT_NE(recent.get(1), nullptr);
    recent.put(block_of(4, 1));
    EXPECT_EQ(recent.get(2), nullptr);
    EXPECT_NE(recent.get(1), nullptr);
    EXPECT_EQ(recent.get(4)->block->header.number, 4u);
}

TEST(RecentBlocks, hold_what_fits_into_memory_decoded) {
    constexpr size_t BYTES = 1 << 20;
    const auto held = [&](size_t transactions, size_t log_bytes) {
        RecentBlocks recent(1'000, BYTES);
        size_t count = 0;
        for (uint64_t number = 0; number < 100; ++number) {
            recent.put(block_of(number, transactions, log_bytes));
        }
        for (uint64_t number = 0; number < 100; ++number) {
            count += recent.get(number) != nullptr ? 1 : 0;
        }
        return count;
    };
    EXPECT_EQ(held(1, 0), 100u);
    const size_t of_transfers = held(100, 0);
    EXPECT_GE(of_transfers, 5u);
    EXPECT_LE(of_transfers, BYTES / (100 * (sizeof(Transaction) + sizeof(Receipt))));
    EXPECT_EQ(held(100, 4'000), 2u) << "two of half a megabyte, logs above all";
    EXPECT_EQ(held(10, BYTES), 1u) << "the newest stays whatever it takes";
}

}  // namespace
}  // namespace otento::chain
