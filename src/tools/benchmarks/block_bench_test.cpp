#include <tools/benchmarks/block_bench.hpp>

#include <gtest/gtest.h>

namespace otento::benchmarks {
namespace {

constexpr LoadChoice SMALL_LOAD{
    .kind = LoadKind::mixed, .accounts = 10, .blocks = 2, .transactions = 5};

TEST(BlockBench, generates_the_same_load_for_the_same_seed) {
    const BlockLoad load = make_block_load(SMALL_LOAD);
    ASSERT_EQ(load.blocks.size(), 2);
    EXPECT_EQ(load.transactions(), 10);
    EXPECT_EQ(load.blocks[1].transactions, make_block_load(SMALL_LOAD).blocks[1].transactions);
}

TEST(BlockBench, executes_every_generated_transaction) {
    const BlockLoad load = make_block_load(SMALL_LOAD);
    const auto result = run_forks(load, forks_of("", load), false, 1);
    ASSERT_TRUE(result.has_value()) << result.error();
    EXPECT_EQ(result->mismatch, "");
    EXPECT_EQ(result->transactions, 10);
}

TEST(BlockBench, prefers_the_requested_fork_to_those_of_the_load) {
    BlockLoad load;
    load.forks = {"berlin", "london"};
    EXPECT_EQ(forks_of("", load), load.forks);
    EXPECT_EQ(forks_of("cancun", load), std::vector<std::string>{"cancun"});
}

TEST(BlockBench, reports_a_missing_file) {
    EXPECT_FALSE(read_block_load("/no/such/file.json").has_value());
}

}  // namespace
}  // namespace otento::benchmarks
