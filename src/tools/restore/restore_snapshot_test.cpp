// Writes snapshots of a real chain into an in-memory archive, restores them, and completes their
// history.
#include <ledger/chain/history.hpp>
#include <ledger/chain/testing/fixture.hpp>
#include <tools/archive/testing/blocks.hpp>
#include <tools/archiver/snapshot_writer.hpp>
#include <tools/restore/restore_snapshot.hpp>

#include <gtest/gtest.h>

namespace otento::restore {
namespace {

class SnapshotTest : public ::testing::Test {
  protected:
    /// More than the loader writes at once, and more than a page holds.
    static constexpr uint64_t MANY = 17'000;
    static constexpr uint64_t BEGIN_S = 1'795'330'293;

    static Hash word(uint64_t value) {
        Hash out;
        store_be(out.data() + Hash::SIZE - sizeof value, value);
        return out;
    }
    static Address account(uint64_t i) { return Address::from(BytesView(word(i + 1000)).last(20)); }

    void start(uint64_t accounts) {
        for (uint64_t i = 0; i < accounts; ++i) {
            world.alloc[account(i)].balance = uint256(i + 1);
            world.alloc[account(0)].storage[word(i)] = word(i + 1);
        }
        world.alloc[account(0)].code = {0x43, 0x43, 0x55};  // NUMBER NUMBER SSTORE
        original = chain::testing::open_chain(folder.path("original"), world);
        blocks.push_back(types::encode_block(*original->head()->block));
        archive::testing::fill(store, blocks, {{0, 0}});
    }
    chain::PendingPtr next_block() {
        const uint64_t nonce = original->head_number();
        return chain::testing::build(
            *original, nullptr,
            {chain::testing::message(chain::testing::key(1), nonce, account(0), {})},
            BEGIN_S + 10 * nonce);
    }
    void grow(uint64_t count) {
        for (uint64_t i = 0; i < count; ++i) {
            ASSERT_TRUE(original->commit(next_block(), 0));
            blocks.push_back(types::encode_block(*original->head()->block));
        }
        archive::testing::write_segment(store, blocks, blocks.size() - count, blocks.size() - 1);
    }
    /// Serves the pages of a snapshot, with the state of the block `shift` blocks earlier.
    archiver::SnapshotSource source(uint64_t shift = 0) {
        return [this, shift](uint64_t number, const std::optional<Bytes>& cursor)
                   -> Result<follow::SnapshotPage, std::string> {
            const auto view = original->view();
            if (!cursor) {
                return follow::SnapshotPage{*chain::encode_snapshot_anchor(*view, number),
                                            to_bytes(Hash{})};
            }
            state::StreamCursor from{.account = Hash::from(BytesView(*cursor).first(32))};
            if (cursor->size() > 32) {
                from.slot = Hash::from(BytesView(*cursor).last(32));
            }
            auto page = *state::read_stream(**view->state_at(number - shift), from, 1000);
            follow::SnapshotPage out{std::move(page.records), std::nullopt};
            if (page.next) {
                out.next = to_bytes(page.next->account);
                append(*out.next, page.next->slot ? BytesView(*page.next->slot) : BytesView());
            }
            return out;
        };
    }
    bool write(const std::vector<archiver::SnapshotSource>& sources) {
        return archiver::write_snapshot_if_due(store, sources, 1).has_value();
    }
    chain::ChainOptions options() const {
        return {.path = folder.path("restored"), .genesis = world};
    }
    std::optional<uint64_t> load(const RestoreTarget& target = {}) {
        return load_newest_snapshot(store, **archive::read_catalog(store), target, options(), {})
            .value();
    }

    chain::testing::TempFolder folder;
    types::Genesis world = chain::testing::genesis();
    std::unique_ptr<chain::Chain> original;
    std::vector<Bytes> blocks;
    archive::testing::MemoryStore store;
};

TEST_F(SnapshotTest, a_large_state_continues_and_receives_its_history) {
    start(MANY);
    grow(3);
    ASSERT_TRUE(write({source()}));
    ASSERT_EQ(load(), 3U);
    const auto restored = *chain::Chain::open(options());
    ASSERT_TRUE(restored->prove_state());
    const auto block = next_block();
    ASSERT_TRUE(restored->commit(chain::testing::replay(*restored, nullptr, block), 0));
    EXPECT_EQ(restored->view()->state_at(2).error().kind, chain::ReadFault::not_here);
    EXPECT_EQ(restored->view()->find_transaction(Hash{}).error().kind, chain::ReadFault::not_here);
    EXPECT_FALSE(chain::check_history_source(*restored, *restored->view()));

    ASSERT_TRUE(original->flush());
    ASSERT_TRUE(chain::check_history_source(*original, *restored->view()));
    ASSERT_TRUE(restored->finish_history(chain::copy_history(*original, *restored, {}).value()));
    const auto view = restored->view();
    EXPECT_EQ(*(*view->state_at(1))->storage(account(0), word(2)), word(3));
    EXPECT_EQ(*(*view->state_at(2))->storage(account(0), word(2)), word(2));
    EXPECT_EQ(*view->number_of(archive::testing::hash_of(blocks[1])), 1U);
    EXPECT_FALSE(view->find_transaction(Hash{}).value());
}

TEST_F(SnapshotTest, a_state_that_does_not_match_the_archived_block_is_not_written) {
    start(2);
    grow(2);
    EXPECT_FALSE(write({source(1)}));
    EXPECT_TRUE(store.list(archiver::SNAPSHOTS_FOLDER)->empty());
    EXPECT_TRUE(write({source(1), source()})) << "the next node has the right state";
    EXPECT_EQ(load(), 2U);
}

TEST_F(SnapshotTest, the_target_and_damage_select_an_older_snapshot) {
    start(2);
    for (int i = 0; i < 2; ++i) {
        grow(2);
        ASSERT_TRUE(write({source()}));
    }
    EXPECT_EQ(load({.block = 3}), 2U);
    EXPECT_EQ(load({.time_ns = (BEGIN_S + 25) * 1'000'000'000}), 2U);
    EXPECT_EQ(load({.block = 1}), std::nullopt);

    // The state of block 2, with correct checksums, under the anchor of block 4.
    auto forged = *archiver::read_descriptor(store, 4);
    forged.parts.back() = archiver::read_descriptor(store, 2)->parts.back();
    store.files[archiver::part_name(4, forged.parts.back())] =
        store.files.at(archiver::part_name(2, forged.parts.back()));
    store.files[archiver::descriptor_name(4)] = to_bytes(bytes_of(print_descriptor(forged)));
    EXPECT_EQ(load(), 2U);
    store.files.erase(archiver::part_name(2, forged.parts.back()));
    EXPECT_EQ(load(), std::nullopt);
}

}  // namespace
}  // namespace otento::restore
