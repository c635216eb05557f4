// Accepted means committed sooner or later: what the journal took is there after the process died.
#include <ledger/txpool/journal.hpp>

#include <common/base/logger.hpp>
#include <common/crypto/keccak.hpp>
#include <common/disk/testing/sim_disk.hpp>

#include <gtest/gtest.h>

namespace otento::txpool {
namespace {

using disk::testing::SimDisk;
const std::string PATH = "node/transactions.journal";

Bytes entry(uint8_t fill, size_t size) {
    return Bytes(size, fill);
}

EncodedTransaction accepted(const Bytes& encoded, uint64_t accepted_ms = 0) {
    return {.encoded = std::make_shared<const Bytes>(encoded),
            .hash = crypto::keccak256(encoded),
            .accepted_ms = accepted_ms};
}

void append(Journal& journal, const Bytes& encoded, uint64_t accepted_ms = 0) {
    journal.append(accepted(encoded, accepted_ms));
}

/// What the file holds: bytes, and when they were accepted.
using Entries = std::vector<std::pair<Bytes, uint64_t>>;
Entries entries(SimDisk& disk) {
    Entries out;
    for (const EncodedTransaction& loaded : (*Journal::open(disk, PATH))->take_loaded()) {
        EXPECT_EQ(loaded.hash, crypto::keccak256(*loaded.encoded));
        out.emplace_back(*loaded.encoded, loaded.accepted_ms);
    }
    return out;
}

std::vector<Bytes> reopened(SimDisk& disk) {
    auto journal = Journal::open(disk, PATH);
    EXPECT_TRUE(journal.has_value());
    std::vector<Bytes> out;
    for (const EncodedTransaction& loaded : (*journal)->take_loaded()) {
        out.push_back(*loaded.encoded);
    }
    return out;
}

TEST(Journal, keeps_what_was_flushed_when_the_process_dies) {
    SimDisk disk(1);
    {
        auto journal = *Journal::open(disk, PATH);
        append(*journal, entry(1, 100));
        append(*journal, entry(2, 3));
        ASSERT_TRUE(journal->flush());
        append(*journal, entry(3, 50));
        disk.kill();
    }
    EXPECT_EQ(reopened(disk), (std::vector{entry(1, 100), entry(2, 3)}));
    EXPECT_EQ(reopened(disk).size(), 2U);
}

TEST(Journal, cuts_a_torn_tail_wherever_it_is_torn) {
    logger::set_level(logger::Level::error);
    SimDisk disk(1);
    {
        auto journal = *Journal::open(disk, PATH);
        append(*journal, entry(1, 20));
        append(*journal, entry(2, 20));
        ASSERT_TRUE(journal->flush());
    }
    const Bytes whole = disk.content(PATH);
    for (size_t size = 0; size <= whole.size(); ++size) {
        disk.set_content(PATH,
                         Bytes(whole.begin(), whole.begin() + static_cast<std::ptrdiff_t>(size)));
        const size_t expected = size == whole.size() ? 2U : size >= 36 ? 1U : 0U;
        EXPECT_EQ(reopened(disk).size(), expected) << size;
        auto journal = *Journal::open(disk, PATH);
        append(*journal, entry(9, 5));
        ASSERT_TRUE(journal->flush());
        EXPECT_EQ(reopened(disk).back(), entry(9, 5));
    }
}

TEST(Journal, leaves_out_what_is_damaged_and_keeps_the_rest) {
    logger::set_level(logger::Level::error);
    SimDisk disk(1);
    {
        auto journal = *Journal::open(disk, PATH);
        for (uint8_t i = 1; i <= 4; ++i) {
            append(*journal, entry(i, 20), 5);
        }
        ASSERT_TRUE(journal->flush());
    }
    const Bytes whole = disk.content(PATH);
    // Wherever a bit flips, one record is lost at most: the length that leads to the next one too.
    for (size_t at = 0; at < whole.size(); ++at) {
        disk.set_content(PATH, whole);
        disk.flip_bit(PATH, at, static_cast<unsigned>(at % 8));
        const std::vector<Bytes> kept = reopened(disk);
        EXPECT_GE(kept.size(), 3U) << at;
        for (const Bytes& one : kept) {
            EXPECT_EQ(one, entry(one.at(0), 20)) << at;
        }
        // What comes next is not lost behind the damage.
        auto journal = *Journal::open(disk, PATH);
        append(*journal, entry(9, 20));
        ASSERT_TRUE(journal->flush());
        EXPECT_EQ(reopened(disk).size(), kept.size() + 1) << at;
    }
}

TEST(Journal, knows_when_each_was_accepted) {
    SimDisk disk(1);
    auto journal = *Journal::open(disk, PATH);
    append(*journal, entry(1, 20), 100);
    append(*journal, entry(2, 20), 100);
    append(*journal, entry(3, 20), 90);
    ASSERT_TRUE(journal->flush());
    journal = *Journal::open(disk, PATH);
    append(*journal, entry(4, 20), 90);
    ASSERT_TRUE(journal->flush());
    const Entries all{
        {entry(1, 20), 100}, {entry(2, 20), 100}, {entry(3, 20), 90}, {entry(4, 20), 90}};
    EXPECT_EQ(entries(disk), all);
    ASSERT_TRUE(journal->rewrite((*Journal::open(disk, PATH))->take_loaded()));
    EXPECT_EQ(entries(disk), all);
    append(*journal, entry(5, 20), 80);
    ASSERT_TRUE(journal->flush());
    EXPECT_EQ(entries(disk).at(4), (std::pair{entry(5, 20), uint64_t{80}}));
}

TEST(Journal, reads_what_the_release_before_wrote) {
    SimDisk disk(1);
    Bytes content = to_bytes(bytes_of("OTXJRNL1"));
    append_be(content, uint32_t{20});
    otento::append(content, BytesView{crypto::keccak256(entry(1, 20))}.first(4));
    otento::append(content, entry(1, 20));
    disk.set_content(PATH, content);
    EXPECT_EQ(entries(disk), (Entries{{entry(1, 20), 0}}));
}

// Whoever was told that it was not written must not see it come back.
TEST(Journal, nothing_of_a_failed_flush_is_ever_read) {
    for (uint64_t free = 0; free < 100; ++free) {
        SimDisk disk(1);
        auto journal = *Journal::open(disk, PATH);
        append(*journal, entry(1, 20), 5);
        append(*journal, entry(2, 20), 6);
        disk.set_free_bytes(free);
        if (journal->flush()) {
            break;
        }
        EXPECT_FALSE(journal->is_torn());
        EXPECT_TRUE(reopened(disk).empty()) << free;
        disk.set_free_bytes(std::nullopt);
        append(*journal, entry(3, 20), 6);
        ASSERT_TRUE(journal->flush());
        EXPECT_EQ(entries(disk), (Entries{{entry(3, 20), 6}}));
    }
}

TEST(Journal, a_rewrite_replaces_everything) {
    SimDisk disk(1);
    auto journal = *Journal::open(disk, PATH);
    append(*journal, entry(1, 40));
    ASSERT_TRUE(journal->flush());
    ASSERT_TRUE(journal->rewrite(std::vector{accepted(entry(7, 4))}));
    append(*journal, entry(8, 4));
    ASSERT_TRUE(journal->flush());
    EXPECT_EQ(reopened(disk), (std::vector{entry(7, 4), entry(8, 4)}));
}

}  // namespace
}  // namespace otento::txpool
