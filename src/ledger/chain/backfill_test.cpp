// A state that comes without blocks, and the blocks that follow it from another node.
#include <common/base/rlp.hpp>
#include <ledger/chain/backfill.hpp>
#include <ledger/chain/testing/fixture.hpp>

#include <gtest/gtest.h>

#include <functional>
#include <set>

namespace otento::chain {
namespace {

using namespace testing;

constexpr uint64_t HEIGHT = 300;        // More than BLOCKHASH reaches.
const Bytes LOGS = {0x5f, 0x5f, 0xa0};  // PUSH0 PUSH0 LOG0

class BackfillTest : public ::testing::Test {
  protected:
    TempFolder folder;
    types::Genesis world = genesis();
    std::unique_ptr<Chain> giver = open_chain(folder.path("giver"), world);
    BlockStore given{giver->store(), BlockStore::first_column(), {}};

    void SetUp() override {
        uint64_t nonce = 0;
        ASSERT_TRUE(commit({creation(key(1), nonce++, deployer(LOGS))}));
        const Address contract = *giver->head()->receipts.at(0).contract_address;
        while (giver->head_number() < HEIGHT) {
            ASSERT_TRUE(commit({transfer(key(2), nonce - 1, key(3).address, 1),
                                message(key(1), nonce, contract, {})}));
            ++nonce;
        }
        ASSERT_TRUE(checkpoint_state(giver->store(), folder.path("taker")));
    }
    [[nodiscard]] bool commit(std::deque<types::RecoveredPtr> candidates) {
        const uint64_t number = giver->head_number() + 1;
        return giver->commit(build(*giver, nullptr, std::move(candidates), number), number)
            .has_value();
    }
    [[nodiscard]] ChainOptions options() const {
        return {.path = folder.path("taker"), .genesis = world, .create = false};
    }
    [[nodiscard]] Backfill open() const {
        const auto chain = Chain::open(options());
        EXPECT_TRUE(chain) << chain.error().detail;
        auto opened = (*chain)->backfill();
        EXPECT_TRUE(opened) << opened.error();
        return *std::move(opened);
    }
    /// From the wanted one down.
    [[nodiscard]] std::vector<StoredBlock> next(const Backfill& missing, uint64_t count) const {
        std::vector<StoredBlock> out;
        for (uint64_t n = missing.wanted().value_or(0); n > 0 && out.size() < count; --n) {
            out.push_back(**given.stored_block(n));
        }
        return out;
    }
    void expect_equal(const ChainView& taken) const {
        const auto view = giver->view();
        for (uint64_t n = 0; n <= HEIGHT; ++n) {
            const auto ours = *taken.block(n);
            const auto theirs = *view->block(n);
            ASSERT_TRUE(ours != nullptr) << n;
            EXPECT_EQ(ours->hash, theirs->hash);
            EXPECT_EQ(*ours->block, *theirs->block);
            EXPECT_EQ(ours->receipts, theirs->receipts) << n;
            EXPECT_EQ(ours->senders, theirs->senders);
            EXPECT_EQ(*taken.number_of(theirs->hash), n);
        }
    }
};

TEST_F(BackfillTest, a_state_goes_on_with_the_newest_blocks_and_the_others_follow) {
    {
        const auto taker = Chain::open(options());
        ASSERT_TRUE(taker) << taker.error().detail;
        ASSERT_TRUE((*taker)->prove_state());
        const auto view = (*taker)->view();
        EXPECT_EQ(missing_blocks(*view), HEIGHT - 1) << "the newest is here";
        ASSERT_FALSE(view->block(1));
        EXPECT_EQ(view->block(1).error().kind, ReadFault::not_here);
        EXPECT_EQ(view->header(1).error().kind, ReadFault::not_here);
        EXPECT_TRUE(*view->header(HEIGHT - 200)) << "BLOCKHASH needs it";
        EXPECT_NE(*view->block(0), nullptr);
        const auto place = *view->find_transaction((*giver->view()->block(1))->tx_hashes.at(0));
        ASSERT_TRUE(place) << "the state knows in which block it is";
        EXPECT_EQ(place->number, 1u);

        // The chain goes on meanwhile.
        ASSERT_TRUE((*taker)->commit(build(**taker, nullptr, {}, HEIGHT + 1), HEIGHT + 1));
        auto missing = (*taker)->backfill();
        ASSERT_TRUE(missing) << missing.error();
        while (missing->wanted()) {
            const auto taken = missing->add(next(*missing, 10));
            ASSERT_TRUE(taken) << taken.error();
        }
        EXPECT_EQ(missing_blocks(*view), 0u) << "old views see them, too";
        expect_equal(*view);
    }
    const auto again = Chain::open(options());
    ASSERT_TRUE(again) << again.error().detail;
    EXPECT_EQ(missing_blocks(*(*again)->view()), 0u);
    EXPECT_FALSE((*again)->backfill()->wanted());
}

TEST_F(BackfillTest, goes_on_where_it_was) {
    {
        Backfill missing = open();
        ASSERT_TRUE(missing.add(next(missing, 100)));
    }
    Backfill missing = open();
    EXPECT_EQ(missing.wanted(), HEIGHT - 1 - 100);
    EXPECT_TRUE(missing.add(next(missing, HEIGHT)));
    EXPECT_FALSE(missing.wanted());
}

TEST_F(BackfillTest, a_state_of_somebody_who_lacks_blocks_is_as_good) {
    {
        Backfill missing = open();
        ASSERT_TRUE(missing.add(next(missing, 10)));
    }
    {
        const auto middle = Chain::open(options());
        ASSERT_TRUE(middle);
        const auto made = checkpoint_state((*middle)->store(), folder.path("third"));
        ASSERT_TRUE(made) << made.error();
    }
    ChainOptions third = options();
    third.path = folder.path("third");
    const auto opened = Chain::open(third);
    ASSERT_TRUE(opened) << opened.error().detail;
    EXPECT_TRUE((*opened)->prove_state());
    EXPECT_EQ((*opened)->backfill()->wanted(), HEIGHT - 1);
}

TEST_F(BackfillTest, hashes_that_do_not_lead_to_the_head_are_noticed) {
    {
        const auto store = database::KeyValueStore::open(
            {.path = folder.path("taker"), .column_families = BlockStore::chain_columns()});
        ASSERT_TRUE(store);
        // Block 299 with the header of a chain of its own.
        auto block = **giver->view()->block(HEIGHT - 1);
        auto changed = *block.block;
        changed.header.extra_data.push_back(1);
        block.block = std::make_shared<const Block>(changed);
        block.hash = types::header_hash(changed.header);
        auto batch = (*store)->batch();
        BlockStore(**store, BlockStore::first_column(), {})
            .stage_block(batch, block, types::encode_block(changed));
        ASSERT_TRUE((*store)->commit(batch));
    }
    const auto opened = Chain::open(options());
    ASSERT_TRUE(opened);
    const auto proven = (*opened)->prove_state();
    ASSERT_FALSE(proven);
    EXPECT_EQ(proven.error().detail,
              "the header of block 299 in the chain database is unreadable or does not match the "
              "block's hash");
}

TEST_F(BackfillTest, rejects_a_head_header_that_does_not_match_its_stored_hash) {
    {
        const auto store = database::KeyValueStore::open(
            {.path = folder.path("taker"), .column_families = BlockStore::chain_columns()});
        ASSERT_TRUE(store);
        auto block = **giver->view()->block(HEIGHT);
        auto changed = *block.block;
        changed.header.extra_data.push_back(1);
        block.block = std::make_shared<const Block>(changed);
        auto batch = (*store)->batch();
        BlockStore(**store, BlockStore::first_column(), {})
            .stage_block(batch, block, types::encode_block(changed));
        ASSERT_TRUE((*store)->commit(batch));
    }
    const auto opened = Chain::open(options());
    ASSERT_TRUE(opened) << opened.error().detail;
    const auto proven = (*opened)->prove_state();
    ASSERT_FALSE(proven);
    EXPECT_EQ(proven.error().detail,
              "the header of block 300 in the chain database is unreadable or does not match the "
              "block's hash");
}

/// Edits the head block of a fetched state while its header and hash stay the same.
class EditedHeadTest : public BackfillTest {
  protected:
    using Edit = std::function<void(const BlockStore&, database::WriteBatch&)>;

    /// Returns why the state is rejected after the edit, or an empty string if it is accepted.
    [[nodiscard]] std::string rejection_after(const Edit& edit) const {
        {
            const auto store = database::KeyValueStore::open(
                {.path = folder.path("taker"), .column_families = BlockStore::chain_columns()});
            const BlockStore blocks(**store, BlockStore::first_column(), {});
            auto batch = (*store)->batch();
            blocks.stage_block(batch, *giver->head(), types::encode_block(*giver->head()->block));
            edit(blocks, batch);
            EXPECT_TRUE((*store)->commit(batch));
        }
        const auto opened = Chain::open(options());
        if (!opened) {
            return "does not open: " + opened.error().detail;
        }
        const auto proven = (*opened)->prove_state();
        return proven ? std::string() : proven.error().detail;
    }
    void expect_rejected(std::string_view reason,
                         const std::function<void(Block&, ExecutedBlock&)>& change) const {
        const std::string rejection =
            rejection_after([&](const BlockStore& blocks, database::WriteBatch& batch) {
                ExecutedBlock head = *giver->head();
                Block body = *head.block;
                change(body, head);
                blocks.stage_block(batch, head, types::encode_block(body));
            });
        EXPECT_TRUE(rejection.starts_with("block 300: ") && rejection.contains(reason))
            << "expected '" << reason << "', got '" << rejection << "'";
    }
};

TEST_F(EditedHeadTest, rejects_a_body_that_does_not_match_the_header) {
    expect_rejected("transactions root", [](Block& body, ExecutedBlock&) {
        body.transactions[0] = transfer(key(2), HEIGHT - 2, key(4).address, 1)->tx;
    });
    expect_rejected("transactions root", [](Block& body, ExecutedBlock& head) {
        body.transactions.clear();
        head.senders.clear();
        head.receipts.clear();
    });
    expect_rejected("ommers hash",
                    [](Block& body, ExecutedBlock&) { body.ommers = {body.header}; });
    expect_rejected("withdrawals",
                    [](Block& body, ExecutedBlock&) { body.withdrawals->emplace_back(); });
    EXPECT_EQ(rejection_after([](const BlockStore&, database::WriteBatch&) {}), "");
}

TEST_F(EditedHeadTest, rejects_receipts_that_do_not_match_the_header) {
    expect_rejected("block's receipts",
                    [](Block&, ExecutedBlock& head) { head.receipts[0].success = false; });
    expect_rejected("block's receipts",
                    [](Block&, ExecutedBlock& head) { head.receipts[1].logs.clear(); });
}

TEST_F(EditedHeadTest, rejects_wrong_fields_that_no_root_covers) {
    expect_rejected("senders",
                    [](Block&, ExecutedBlock& head) { head.senders[0] = key(9).address; });
    expect_rejected("gas used", [](Block&, ExecutedBlock& head) { ++head.receipts[0].gas_used; });
    expect_rejected("contract address", [](Block&, ExecutedBlock& head) {
        head.receipts[0].contract_address = key(9).address;
    });
    expect_rejected("transaction 0 at its position", [](Block&, ExecutedBlock& head) {
        std::swap(head.tx_hashes[0], head.tx_hashes[1]);
    });
}

TEST_F(EditedHeadTest, rejects_a_header_record_that_differs_from_the_block) {
    const auto edit = [this](const BlockStore&, database::WriteBatch& batch) {
        Header header = giver->head()->block->header;
        ++header.gas_limit;
        Bytes number;
        append_be(number, HEIGHT);
        Bytes record = to_bytes(giver->head()->hash);
        append(record, types::encode_header(header));
        batch.put(BlockStore::block_columns().front(), number, record);
    };
    EXPECT_EQ(rejection_after(edit),
              "block 300: the header in the chain database does not match the block's hash");
}

TEST_F(BackfillTest, what_is_not_proven_is_not_taken) {
    Backfill missing = open();
    const std::vector<StoredBlock> whole = next(missing, 3);
    const auto refused = [&](std::vector<StoredBlock> blocks, std::string_view why) {
        const auto taken = missing.add(blocks);
        ASSERT_FALSE(taken) << why;
        EXPECT_NE(taken.error().find(why), std::string::npos) << taken.error();
        EXPECT_EQ(missing.wanted(), HEIGHT - 1) << "all or none";
    };
    refused({whole[1]},
            "the hash of received block 299 does not match the parent hash in the next block");
    refused({whole[0], whole[2]},
            "the hash of received block 298 does not match the parent hash in the next block");
    auto changed = whole;
    changed[2].receipts = {0xc0};
    refused(changed, "block 297: the block's receipts do not match the header's receipts root");
    changed = whole;
    changed[1].receipts.pop_back();
    refused(changed, "block 298: the block's receipts");
    changed = whole;
    changed[1].block.back() ^= 1;
    EXPECT_FALSE(missing.add(changed));
    changed[1].block.clear();
    EXPECT_FALSE(missing.add(changed));
    EXPECT_TRUE(missing.add(whole));
}

/// Removes what a block is made of, as a disk may.
void lose(Chain& chain, uint64_t number, std::initializer_list<size_t> columns) {
    auto batch = chain.store().batch();
    std::array<uint8_t, 8> key{};
    store_be(key.data(), number);
    for (const size_t column : columns) {
        batch.put(BlockStore::block_columns()[column], key, bytes_of("damaged"));
    }
    ASSERT_TRUE(chain.store().commit(batch));
}

TEST_F(BackfillTest, a_damaged_block_is_a_fault_until_it_is_mended) {
    constexpr size_t HEADERS = 0;
    constexpr size_t BODIES = 1;
    constexpr size_t RECEIPTS = 2;
    ASSERT_TRUE(giver->flush());
    ASSERT_TRUE(giver->store().checkpoint(folder.path("whole")));
    std::set<uint64_t> told;
    ChainOptions whole = options();
    whole.path = folder.path("whole");
    whole.recent_blocks = 1;
    whole.on_damage = [&](const ChainDamage& damage) { told.insert(damage.block.value()); };
    const auto chain = *Chain::open(whole);
    lose(*chain, 20, {HEADERS, BODIES});
    lose(*chain, 21, {HEADERS});
    lose(*chain, 19, {RECEIPTS});
    const auto view = chain->view();
    for (const uint64_t number : {19U, 20U, 21U}) {
        ASSERT_FALSE(view->block(number)) << number;
        EXPECT_EQ(view->block(number).error().kind, ReadFault::unreadable);
    }
    EXPECT_FALSE(view->header(20));
    EXPECT_FALSE(view->hash_of(20));
    EXPECT_EQ(told, (std::set<uint64_t>{19, 20, 21}));

    auto repair = chain->backfill()->repair(20);
    ASSERT_TRUE(repair) << repair.error();
    EXPECT_EQ(repair->wanted(), 21U) << "its header proves the other";
    std::vector<StoredBlock> blocks;
    for (uint64_t n = repair->wanted(); n > 10; --n) {
        blocks.push_back(**given.stored_block(n));
    }
    auto forged = blocks;
    forged[1] = forged[2];
    EXPECT_FALSE(repair->apply(forged));
    EXPECT_FALSE(view->block(20));
    const auto repaired = repair->apply(blocks);
    ASSERT_TRUE(repaired) << repaired.error();
    expect_equal(*view);
}

TEST_F(BackfillTest, a_body_of_another_block_is_noticed) {
    Backfill missing = open();
    std::vector<StoredBlock> blocks = next(missing, 2);
    auto mixed = *types::decode_block(blocks[0].block);
    mixed.transactions = types::decode_block(blocks[1].block)->transactions;
    blocks[0].block = types::encode_block(mixed);
    const auto taken = missing.add(blocks);
    ASSERT_FALSE(taken);
    EXPECT_EQ(taken.error(), "block 299: transactions root mismatch");
}

TEST_F(BackfillTest, what_no_root_covers_is_worked_out_and_not_believed) {
    for (auto missing = std::make_unique<Backfill>(open()); missing->wanted();) {
        std::vector<StoredBlock> blocks = next(*missing, 50);
        for (StoredBlock& block : blocks) {
            auto receipts = *decode_receipts(block.receipts);
            rlp::Writer lies;
            lies.begin_list();
            for (Receipt& receipt : receipts) {
                receipt.gas_used += 1;
                receipt.contract_address = key(9).address;
                lies.raw(types::encode_stored_receipt(receipt));
            }
            block.receipts = lies.end_list().take();
        }
        ASSERT_TRUE(missing->add(blocks));
    }
    const auto taker = Chain::open(options());
    ASSERT_TRUE(taker) << taker.error().detail;
    expect_equal(*(*taker)->view());
}

}  // namespace
}  // namespace otento::chain
