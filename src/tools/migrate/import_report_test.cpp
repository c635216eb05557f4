#include <tools/migrate/import_report.hpp>
#include <tools/tool_error/error_codes.hpp>

#include <gtest/gtest.h>

namespace otento::migrate {
namespace {

TEST(ImportProgressText, shows_the_speed_and_estimates_the_remaining_time) {
    const ImportProgress at{.imported = 100,
                            .skipped = 1,
                            .transactions = 7,
                            .gas = 3'000'000,
                            .head = 100,
                            .elapsed_ns = 2 * NS_PER_SECOND,
                            .bytes_read = 10,
                            .bytes_total = 40};
    EXPECT_EQ(describe_progress(at),
              "head 100: 100 blocks imported, 1 already present, 7 transactions, 50 blocks/s, 1.5 "
              "Mgas/s, "
              "about 6 s left");
    EXPECT_TRUE(describe_progress({}).ends_with("0 blocks/s, 0.0 Mgas/s"));
}

TEST(ImportErrorCode, distinguishes_success_interruption_and_failure) {
    EXPECT_FALSE(import_error(ImportReport{}, 5).has_value());
    EXPECT_EQ(import_error(ImportReport{.progress = {}, .stopped = true}, 5)->code,
              tool_error::TOOL_INTERRUPTED);
    const ImportFailure failure{.message = "bad", .progress = {}, .code = IMPORT_BLOCK_REJECTED};
    EXPECT_EQ(import_error(Err(failure), 5)->code, IMPORT_BLOCK_REJECTED);
}

}  // namespace
}  // namespace otento::migrate
