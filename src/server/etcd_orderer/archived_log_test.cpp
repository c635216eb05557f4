#include <server/etcd_orderer/archived_log.hpp>

#include <gtest/gtest.h>

namespace otento::etcd_orderer {
namespace {

TEST(ArchivedLog, advances_to_the_last_entry_whose_blocks_are_archived) {
    ArchivedLog log;
    log.archived(100);
    EXPECT_EQ(log.until(), 0U) << "no entry was recorded for these blocks";
    log.record(50, 110, 1'000);
    log.record(70, 130, 2'000);
    log.archived(109);
    EXPECT_EQ(log.until(), 0U);
    EXPECT_EQ(log.behind_ms(4'000), 3'000U);
    log.archived(129);
    EXPECT_EQ(log.until(), 50U);
    log.archived(500);
    EXPECT_EQ(log.until(), 70U);
    EXPECT_EQ(log.behind_ms(9'000), 0U);
}

TEST(ArchivedLog, stays_small_while_an_archive_stands_still) {
    ArchivedLog log;
    for (uint64_t i = 1; i < 100'000; ++i) {
        log.record(i, i, i);
    }
    log.archived(100'000);
    EXPECT_EQ(log.until(), 1'000U) << "the oldest ones count";
    log.record(100'000, 100'000, 100'000);
    log.archived(100'000);
    EXPECT_EQ(log.until(), 100'000U);
}

}  // namespace
}  // namespace otento::etcd_orderer
