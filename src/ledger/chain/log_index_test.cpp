// Compares log searches on a real chain, with and without the index, with a plain scan of all
// receipts.
#include <ledger/chain/log_indexer.hpp>

#include <common/base/hex.hpp>
#include <ledger/chain/block_store.hpp>
#include <ledger/chain/testing/fixture.hpp>
#include <ledger/execution/validate.hpp>

#include <gtest/gtest.h>

#include <random>

namespace otento::chain {
namespace {

Hash topic(uint64_t value) {
    return uint256{value}.to_be();
}

class LogSearch : public ::testing::Test {
  protected:
    /// One found log: its block, transaction index, transaction hash, log index and topics.
    using Match = std::tuple<uint64_t, size_t, Hash, uint64_t, std::vector<Hash>>;

    LogSearch() {
        open();
        // The contract emits LOG2 with the two words of the call data as topics.
        const Bytes code = testing::deployer(*from_hex("60203560003560006000a2"));
        add({testing::creation(sender, 0, code), testing::creation(sender, 1, code)});
    }

    void open() {
        chain.reset();
        ChainOptions options{.path = folder.path("chain"), .genesis = testing::genesis()};
        options.recent_blocks = 2;
        options.on_damage = [this](const ChainDamage& damage) { damages.push_back(damage); };
        chain = *Chain::open(options);
    }
    [[nodiscard]] Address contract(uint64_t which) const {
        return execution::creation_address(sender.address, which);
    }
    types::RecoveredPtr emit(uint64_t which, uint64_t first, uint64_t second) {
        Bytes data = to_bytes(topic(first));
        append(data, topic(second));
        return testing::message(sender, nonce++, contract(which), std::move(data));
    }
    void add(std::deque<types::RecoveredPtr> transactions) {
        testing::ListSource source(std::move(transactions));
        const uint64_t number = chain->head_number() + 1;
        const auto built = chain->build(
            nullptr,
            {.header = {.timestamp = 100 + number}, .source = &source, .allow_empty = true});
        ASSERT_TRUE(built);
        ASSERT_TRUE(source.refusals.empty());
        ASSERT_TRUE(chain->commit(*built, number));
        blocks.push_back((*built)->executed());
    }
    /// Adds a block with enough logs, all without topics, to fill a segment.
    void add_crowded() {
        static_assert(LogSegment::LOGS_MAX == 0x4000);
        const Bytes loop = *from_hex("6140005b60006000a06001900380600357");
        add({testing::creation(sender, nonce++, loop, 8'000'000)});
    }
    void index_all() const {
        LogIndexer indexer = chain->log_indexer();
        for (bool more = true; more;) {
            const auto stepped = indexer.step(chain->head_number());
            ASSERT_TRUE(stepped) << stepped.error();
            more = *stepped;
        }
    }
    [[nodiscard]] LogIndex index() const {
        return {chain->store(), BlockStore::log_index_column()};
    }
    void overwrite(database::ColumnId column, BytesView key, BytesView value) const {
        auto batch = chain->store().batch();
        batch.put(column, key, value);
        ASSERT_TRUE(chain->store().commit(batch));
    }

    [[nodiscard]] std::vector<Match> search(uint64_t from, uint64_t to,
                                            const LogQuery& query) const {
        std::vector<Match> out;
        const auto view = chain->view();
        while (from <= to) {
            const LogCandidates step = view->log_candidates(from, to, query);
            for (const uint64_t number : step.blocks) {
                EXPECT_TRUE(view->visit_logs(number, query, [&](const LogAt& at) {
                    out.emplace_back(number, at.tx_index, at.tx_hash, at.log_index, at.log.topics);
                }));
            }
            from = step.end;
        }
        return out;
    }
    [[nodiscard]] std::vector<Match> walk(uint64_t from, uint64_t to, const LogQuery& query) const {
        std::vector<Match> out;
        for (uint64_t number = std::max<uint64_t>(from, 1); number <= to; ++number) {
            for_each_match(*blocks[number - 1], query, [&](const LogAt& at) {
                out.emplace_back(number, at.tx_index, at.tx_hash, at.log_index, at.log.topics);
            });
        }
        return out;
    }

    const testing::Key sender = testing::key(2);
    uint64_t nonce = 2;
    testing::TempFolder folder;
    std::vector<ChainDamage> damages;
    std::unique_ptr<Chain> chain;
    std::vector<std::shared_ptr<const ExecutedBlock>> blocks;
};

TEST_F(LogSearch, finds_what_a_walk_finds_however_far_the_index_is) {
    std::mt19937_64 random(7);
    const auto some = [&](uint64_t below) {
        std::vector<Hash> out(random() % 3);
        std::ranges::generate(out, [&] { return topic(random() % below); });
        return out;
    };
    size_t matches = 0;
    for (int round = 0; round < 4; ++round) {
        for (int i = 0; i < 40; ++i) {
            std::deque<types::RecoveredPtr> transactions(random() % 4);
            std::ranges::generate(transactions,
                                  [&] { return emit(random() % 2, random() % 3, random() % 9); });
            add(std::move(transactions));
        }
        open();
        index_all();
        EXPECT_EQ(index().end(), round == 0 ? 0 : chain->head_number() - 39);
        for (int i = 0; i < 40; ++i) {
            const LogQuery query({contract(random() % 2), contract(random() % 3)},
                                 {some(4), some(10)});
            const uint64_t to = chain->head_number() - (random() % chain->head_number() / 2);
            const uint64_t from = random() % to;
            const auto expected = walk(from, to, query);
            ASSERT_EQ(search(from, to, query), expected) << from << " to " << to;
            matches += expected.size();
        }
        add_crowded();
    }
    EXPECT_GT(matches, 500U);
    const LogQuery all({}, {});
    EXPECT_EQ(search(0, 60, all), walk(0, 60, all));
    EXPECT_TRUE(damages.empty());
}

TEST_F(LogSearch, the_index_names_only_blocks_with_every_term_at_its_position) {
    add({emit(0, 1, 2)});
    add({emit(0, 2, 1)});  // Swapped topics give the same bloom filter.
    add({emit(1, 1, 2)});
    while (chain->head_number() < LogSegment::BLOCKS_MAX - 2) {
        add({});
    }
    add({emit(0, 1, 2)});  // The last block of the segment.
    add({emit(0, 1, 2)});  // The first block after the segment.
    index_all();
    const LogQuery query({contract(0)}, {{topic(1)}, {topic(2)}});
    const LogCandidates step = chain->view()->log_candidates(0, chain->head_number(), query);
    EXPECT_EQ(step.blocks, (std::vector<uint64_t>{2, LogSegment::BLOCKS_MAX - 1}));
    EXPECT_EQ(step.end, LogSegment::BLOCKS_MAX);
    EXPECT_EQ(search(0, chain->head_number(), query).size(), 3U);
    EXPECT_EQ(search(0, 40, query).size(), 1U);
}

TEST_F(LogSearch, a_damaged_index_is_reported_and_hides_nothing) {
    for (int i = 0; i < 40; ++i) {
        add({emit(0, 1, 2)});
    }
    add_crowded();
    index_all();
    auto records = chain->store().iterate(BlockStore::log_index_column(), {.upper = bytes_of("e")});
    for (records.seek_to_first(); records.valid(); records.next()) {
        overwrite(BlockStore::log_index_column(), records.key(), bytes_of("damaged"));
    }
    EXPECT_EQ(search(0, chain->head_number(), LogQuery({contract(0)}, {})).size(), 40U);
    ASSERT_FALSE(damages.empty());
    EXPECT_FALSE(damages[0].block);
}

TEST_F(LogSearch, damaged_receipts_are_an_error_and_hold_the_index_up_until_they_are_repaired) {
    add({emit(0, 1, 2)});
    add({});
    add_crowded();
    const database::ColumnId receipts = BlockStore::block_columns()[2];
    Bytes key;
    append_be(key, uint64_t{2});
    const Bytes whole = **chain->store().get(receipts, key);
    overwrite(receipts, key, bytes_of("damaged"));
    const LogQuery query({contract(0)}, {});
    EXPECT_FALSE(chain->view()->visit_logs(2, query, [](const LogAt&) {}));
    LogIndexer indexer = chain->log_indexer();
    EXPECT_FALSE(indexer.step(4));
    EXPECT_EQ(index().end(), 0U);
    ASSERT_FALSE(damages.empty());
    EXPECT_EQ(damages[0].block, 2U);

    overwrite(receipts, key, whole);
    ASSERT_TRUE(indexer.step(4));
    EXPECT_EQ(index().find(0, 4, query)->blocks, std::vector<uint64_t>{2});
}

/// Pins the stored format. The expected bytes were computed independently from the formula in
/// term_of().
TEST_F(LogSearch, the_format_of_the_index_stays) {
    LogSegment segment(0);
    segment.add(3, {.address = {}, .topics = {topic(1)}, .data = {}});
    ASSERT_TRUE(index().append(segment, 5));
    const auto record =
        chain->store().get(BlockStore::log_index_column(), *from_hex("00800000000000000005"));
    ASSERT_TRUE(record && *record);
    EXPECT_EQ(to_hex(**record), "9ab290e90002");
}

}  // namespace
}  // namespace otento::chain
