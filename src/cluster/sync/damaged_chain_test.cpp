// Tests marking and quarantining damaged chain databases.
#include <cluster/sync/damaged_chain.hpp>
#include <ledger/chain/testing/fixture.hpp>

#include <gtest/gtest.h>

#include <fstream>

namespace otento::sync {
namespace {

class DamagedChainTest : public ::testing::Test {
  protected:
    chain::testing::TempFolder folder;
    std::string path = folder.path("chaindata");

    void make(const std::string& content) const {
        std::filesystem::create_directories(path);
        std::ofstream(path + "/file") << content;
    }
    static std::string content(const std::string& path) {
        std::ifstream file(path + "/file");
        return {std::istreambuf_iterator<char>(file), {}};
    }
};

TEST_F(DamagedChainTest, the_damage_mark_moves_with_the_directory) {
    make("a");
    EXPECT_FALSE(read_damage_reason(path));
    ASSERT_TRUE(mark_damaged(path, "a checksum"));
    EXPECT_EQ(read_damage_reason(path), "a checksum");
    const auto aside = quarantine_chain(path);
    ASSERT_TRUE(aside) << aside.error();
    EXPECT_FALSE(std::filesystem::exists(path));
    EXPECT_EQ(read_damage_reason(*aside), "a checksum");
    EXPECT_FALSE(read_damage_reason(path));
}

TEST_F(DamagedChainTest, keeps_a_quarantined_chain_until_it_is_superseded) {
    for (const char* text : {"a", "b", "c"}) {
        make(text);
        ASSERT_TRUE(quarantine_chain(path));
    }
    auto all = quarantined_chains(path);
    ASSERT_EQ(all.size(), 3U);
    EXPECT_EQ(content(all[0]), "c") << "the latest first";
    mark_superseded(all[0]);
    mark_superseded(all[2]);
    EXPECT_EQ(quarantined_chains(path).size(), 3U) << "for people to look at";
    make("d");
    ASSERT_TRUE(quarantine_chain(path));
    all = quarantined_chains(path);
    ASSERT_EQ(all.size(), 2U);
    EXPECT_EQ(content(all[0]), "d");
    EXPECT_EQ(content(all[1]), "b");
}

}  // namespace
}  // namespace otento::sync
