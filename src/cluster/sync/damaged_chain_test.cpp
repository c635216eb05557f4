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
    std::string place = folder.path("chaindata");

    void make(const std::string& content) const {
        std::filesystem::create_directories(place);
        std::ofstream(place + "/file") << content;
    }
    static std::string content(const std::string& path) {
        std::ifstream file(path + "/file");
        return {std::istreambuf_iterator<char>(file), {}};
    }
};

TEST_F(DamagedChainTest, the_mark_goes_where_the_folder_goes) {
    make("a");
    EXPECT_FALSE(damage_of(place));
    ASSERT_TRUE(mark_damaged(place, "a checksum"));
    EXPECT_EQ(damage_of(place), "a checksum");
    const auto aside = set_aside(place);
    ASSERT_TRUE(aside) << aside.error();
    EXPECT_FALSE(std::filesystem::exists(place));
    EXPECT_EQ(damage_of(*aside), "a checksum");
    EXPECT_FALSE(damage_of(place));
}

TEST_F(DamagedChainTest, none_is_lost_before_its_content_is_elsewhere) {
    for (const char* text : {"a", "b", "c"}) {
        make(text);
        ASSERT_TRUE(set_aside(place));
    }
    auto all = chains_set_aside(place);
    ASSERT_EQ(all.size(), 3U);
    EXPECT_EQ(content(all[0]), "c") << "the latest first";
    mark_superseded(all[0]);
    mark_superseded(all[2]);
    EXPECT_EQ(chains_set_aside(place).size(), 3U) << "for people to look at";
    make("d");
    ASSERT_TRUE(set_aside(place));
    all = chains_set_aside(place);
    ASSERT_EQ(all.size(), 2U);
    EXPECT_EQ(content(all[0]), "d");
    EXPECT_EQ(content(all[1]), "b");
}

}  // namespace
}  // namespace otento::sync
