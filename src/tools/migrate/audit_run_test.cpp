#include <tools/migrate/audit_run.hpp>
#include <tools/migrate/testing/chain_files.hpp>

#include <gmock/gmock.h>

namespace otento::migrate {
namespace {

class AuditRunTest : public ::testing::Test {
  protected:
    AuditRunTest() {
        testing::mint(*world.chain, 1, 5);
        testing::write_file(path, testing::chain_file(*world.chain));
    }

    AuditReport audit_files(const std::vector<std::string>& files) {
        return audit_blocks(
            [&files](const BlockCallback& visit) { return walk_files(files, visit); },
            world.chain->config(), {}, [this](const BlockAudit&) { ++verdicts; });
    }

    testing::World world{testing::classic_genesis()};
    const std::string path = world.folder.path("chain.rlp");
    int verdicts = 0;
};

TEST_F(AuditRunTest, counts_each_block_once_and_skips_the_genesis_block) {
    const AuditReport report = audit_files({path, path});
    EXPECT_EQ(report.failure(), std::nullopt);
    EXPECT_EQ(report.first, 0);
    EXPECT_EQ(report.last, 5);
    EXPECT_EQ(report.totals().blocks, 5);
    EXPECT_EQ(verdicts, 5);
}

TEST_F(AuditRunTest, fails_for_an_unreadable_file_but_reports_the_blocks_before_it) {
    const AuditReport report = audit_files({path, path + ".missing"});
    EXPECT_THAT(report.failure().value_or(""), ::testing::HasSubstr("cannot be opened"));
    EXPECT_EQ(report.last, 5);
}

TEST(AuditFailure, names_forged_seals_but_tolerates_unverifiable_ones) {
    AuditReport report;
    report.minters[1].unverifiable = 3;
    EXPECT_EQ(report.failure(), std::nullopt);
    report.minters[2].forged = 2;
    EXPECT_TRUE(report.failure().value_or("").starts_with("found 2 forged seals; "));
}

}  // namespace
}  // namespace otento::migrate
