#include <server/runtime/head_report.hpp>

#include <gtest/gtest.h>

namespace otento::runtime {
namespace {

TEST(HeadReport, reports_the_first_block_immediately_and_later_ones_together) {
    HeadReport report;
    EXPECT_EQ(report.update(7, 0, 1'000), std::nullopt) << "they were there before";
    EXPECT_EQ(report.update(8, 3, 2'000), "block 8: 1 new, 3 transactions");
    EXPECT_EQ(report.update(10, 5, 2'000 + HeadReport::INTERVAL_MS - 1), std::nullopt);
    EXPECT_EQ(report.update(11, 9, 2'000 + HeadReport::INTERVAL_MS),
              "block 11: 3 new, 6 transactions");
}

TEST(HeadReport, reports_nothing_without_new_blocks) {
    HeadReport report;
    for (uint64_t now = 0; now < 100'000; now += 1'000) {
        EXPECT_EQ(report.update(7, 3, now), std::nullopt);
    }
}

}  // namespace
}  // namespace otento::runtime
