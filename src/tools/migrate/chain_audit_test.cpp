// Removes, reorders and alters blocks of a chain and checks what the audit reports.
#include <tools/migrate/chain_audit.hpp>
#include <tools/migrate/testing/chain_files.hpp>

#include <fmt/core.h>
#include <gmock/gmock.h>

namespace otento::migrate {
namespace {

class ChainAuditTest : public ::testing::Test {
  protected:
    ChainAuditTest() {
        testing::World world(testing::classic_genesis());
        testing::mint(*world.chain, 1, 5);
        for (const Bytes& encoded : testing::split_blocks(testing::chain_file(*world.chain))) {
            blocks.push_back(*types::decode_block(encoded));
        }
    }

    /// Audits the blocks with these numbers and returns one line per finding.
    std::string findings(const std::vector<size_t>& numbers) const {
        ChainAudit chain_audit;
        std::string out;
        for (const size_t number : numbers) {
            const BlockFindings found = chain_audit.check(blocks[number]);
            out += found.repeated ? fmt::format("{}: repeated\n", number) : "";
            for (const std::string& error : found.errors) {
                out += fmt::format("{}: {}\n", number, error);
            }
        }
        return out;
    }

    std::vector<types::Block> blocks;
};

TEST_F(ChainAuditTest, accepts_a_chain_a_range_and_overlapping_ranges) {
    EXPECT_EQ(findings({0, 1, 2, 3, 4, 5}), "");
    EXPECT_EQ(findings({3, 4}), "");
    EXPECT_EQ(findings({1, 2, 3, 2, 3, 4}), "2: repeated\n3: repeated\n");
}

TEST_F(ChainAuditTest, reports_gaps_and_wrong_order) {
    EXPECT_EQ(findings({0, 1, 4, 5}), "4: blocks 2 to 3 are missing from the audited input\n");
    EXPECT_EQ(findings({3, 4, 1}), "1: the block is out of order: it follows block 4\n");
}

TEST_F(ChainAuditTest, reports_an_altered_header) {
    blocks.push_back(blocks[2]);
    blocks[2].header.gas_limit += 1;
    EXPECT_THAT(findings({1, 2, 3, 4}), ::testing::StartsWith("3: this block's parent hash is"));
    EXPECT_THAT(findings({1, 2, 6}), ::testing::HasSubstr("the same number and another hash"));
}

TEST_F(ChainAuditTest, reports_an_altered_body) {
    blocks[2].transactions.clear();
    EXPECT_THAT(findings({1, 2, 3}), ::testing::StartsWith("2: the body does not match"));
    blocks[4].ommers.push_back(blocks[1].header);
    EXPECT_THAT(findings({4}), ::testing::HasSubstr("ommers hash mismatch"));
}

}  // namespace
}  // namespace otento::migrate
