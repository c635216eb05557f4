// Tests how a chain that comes from an archive catches up with a member, and the supervision of
// the restore.
#include <cluster/sync/archive_start.hpp>
#include <cluster/sync/state_server.hpp>
#include <ledger/chain/testing/fixture.hpp>

#include <gtest/gtest.h>

#include <thread>

namespace otento::sync {
namespace {

class ArchiveStartTest : public ::testing::Test {
  protected:
    static constexpr uint64_t ARCHIVED = 4;
    static constexpr uint64_t MEMBER_HEAD = 11;

    ArchiveStartTest() {
        grow(*member, MEMBER_HEAD, 1);
        wanted.target = {.number = MEMBER_HEAD,
                         .block_hash = member->head()->hash,
                         .head_index = 30,
                         .applied_index = 32};
        wanted.members[7] = {};
    }

    std::unique_ptr<chain::Chain> open(std::string_view name) const {
        return chain::testing::open_chain(folder.path(name), chain::testing::genesis());
    }

    /// Adds blocks up to `last`, each of which transfers `wei`.
    static void grow(chain::Chain& target, uint64_t last, uint64_t wei) {
        using chain::testing::key;
        for (uint64_t number = target.head_number() + 1; number <= last; ++number) {
            const auto tx = chain::testing::transfer(key(1), number - 1, key(2).address, wei);
            ASSERT_TRUE(target.commit(chain::testing::build(target, nullptr, {tx}, number), 0));
        }
    }

    /// Returns a source of the member's blocks, three at a time.
    BlockSource source() const {
        return [this](uint64_t number) {
            auto blocks =
                read_blocks({member->store(), chain::BlockStore::first_column(), {}}, number);
            blocks->resize(std::min<size_t>(blocks->size(), 3));
            return blocks;
        };
    }

    /// Returns the error of catch_up(), and checks that the chain is unchanged.
    std::string rejection(const BlockSource& from) {
        const Hash before = restored->head()->hash;
        const auto result = catch_up(*restored, from, wanted);
        EXPECT_EQ(restored->head()->hash, before);
        EXPECT_EQ(restored->applied_index(), 0u);
        return result ? "accepted" : result.error();
    }

    void expect_position_after_restart() {
        restored.reset();
        restored = open("restored");
        EXPECT_EQ(restored->head()->hash, member->head()->hash);
        EXPECT_EQ(restored->view()->applied_index(), 30u);
        EXPECT_EQ(restored->applied_index(), 32u);
        EXPECT_EQ(*restored->members(), consensus::encode_member_keys(wanted.members));
    }

    chain::testing::TempFolder folder;
    std::unique_ptr<chain::Chain> member = open("member");
    std::unique_ptr<chain::Chain> restored = open("restored");
    CatchUp wanted;
};

TEST_F(ArchiveStartTest, executes_the_later_blocks_and_takes_the_log_position) {
    grow(*restored, ARCHIVED, 1);
    ASSERT_TRUE(catch_up(*restored, source(), wanted));
    expect_position_after_restart();
}

TEST_F(ArchiveStartTest, takes_the_log_position_if_no_block_is_missing) {
    grow(*restored, MEMBER_HEAD, 1);
    ASSERT_TRUE(catch_up(*restored, source(), wanted));
    expect_position_after_restart();
}

TEST_F(ArchiveStartTest, rejects_another_chain_of_any_length) {
    grow(*restored, ARCHIVED - 1, 1);
    for (const uint64_t last : {ARCHIVED, MEMBER_HEAD, MEMBER_HEAD + 1}) {
        grow(*restored, last, 2);
        EXPECT_EQ(rejection(source()), "the members' chain does not contain the archive's block " +
                                           std::to_string(last));
    }
}

TEST_F(ArchiveStartTest, rejects_missing_wrong_and_too_many_blocks) {
    grow(*restored, ARCHIVED, 1);
    EXPECT_EQ(rejection([](uint64_t) { return std::vector<chain::StoredBlock>(); }),
              "the member does not have block 11");
    EXPECT_EQ(rejection([this](uint64_t number) { return source()(number - 1); }),
              "the member sent an invalid block 11");
    wanted.bytes_max = 1'000;
    EXPECT_NE(rejection(source()).find("behind the members"), std::string::npos);
}

TEST(ArchiveStart, gives_up_a_restore_that_writes_nothing) {
    const chain::testing::TempFolder folder;
    const auto hang = [](const std::string&,
                         const std::function<bool()>& tick) -> Result<void, std::string> {
        while (tick()) {
            std::this_thread::sleep_for(std::chrono::milliseconds(1));
        }
        return Err(std::string("stopped"));
    };
    const SnapshotArchive archive{
        .location = "a", .restore = hang, .stall_timeout = std::chrono::milliseconds(10)};
    EXPECT_EQ(restore_snapshot(archive, folder.path("incoming"), [] { return true; }).error(),
              "the restore made no progress for 10 ms");
}

TEST(ArchiveStart, an_anchor_has_a_position_unless_an_earlier_release_sent_it) {
    Anchor anchor{.ok = true, .term = 2};
    EXPECT_EQ(decode_anchor(encode_anchor(anchor))->position, std::nullopt);
    anchor.position = ChainPosition{.number = 3, .head_index = 4, .applied_index = 5};
    EXPECT_EQ(decode_anchor(encode_anchor(anchor))->position, anchor.position);
}

}  // namespace
}  // namespace otento::sync
