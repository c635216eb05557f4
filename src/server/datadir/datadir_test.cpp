#include <server/datadir/datadir.hpp>

#include <ledger/chain/testing/fixture.hpp>

#include <gtest/gtest.h>

#include <filesystem>
#include <fstream>

namespace otento::datadir {
namespace {

class DatadirTest : public ::testing::Test {
  protected:
    DatadirTest() {
        std::filesystem::create_directories(datadir.geth());
        options.datadir = datadir.root;
    }
    static void write(const std::string& path, std::string_view text) {
        std::ofstream(path) << text;
    }

    chain::testing::TempFolder folder;
    Datadir datadir{.root = folder.path("data")};
    config::NodeOptions options;
};

// The packaged service passes --genesis at every start. Rules that an import has detected are
// stored only in the data directory's copy, and must still apply.
TEST_F(DatadirTest, the_genesis_flag_does_not_hide_rules_detected_by_an_import) {
    constexpr std::string_view PLAIN =
        R"({"config": {"chainId": 9, "isQuorum": true, "maxCodeSize": 35}, "alloc": {},
            "difficulty": "0x0", "gasLimit": "0xE0000000"})";
    options.genesis = folder.path("genesis.json");
    write(options.genesis, PLAIN);
    const auto before = find_genesis(options, datadir);
    ASSERT_TRUE(before) << before.error();
    EXPECT_FALSE(before->config.classic.upgrade_known);

    auto found = *before->load();
    types::Genesis kept = *found;
    kept.config.classic.upgrade_known = true;
    kept.config.classic.upgrade_block = 7;
    ASSERT_TRUE(keep_genesis(datadir, kept));
    const auto after = find_genesis(options, datadir);
    ASSERT_TRUE(after) << after.error();
    EXPECT_EQ(after->config.classic.upgrade_block, 7U);
    EXPECT_EQ(after->config.code_size_max, 35U * 1024);
}

TEST_F(DatadirTest, a_key_is_found_or_made_where_it_belongs) {
    EXPECT_EQ(find_node_key(options).value(), std::nullopt);
    const auto made = load_or_make_node_key(options, datadir);
    ASSERT_TRUE(made) << made.error();
    EXPECT_EQ(find_node_key(options).value(), *made);
    options.node_key_hex = "12";
    EXPECT_FALSE(find_node_key(options));
}

TEST_F(DatadirTest, a_file_is_no_data_directory) {
    options.datadir = folder.path("genesis.json");
    write(options.datadir, "{}");
    EXPECT_EQ(open_datadir(options).error(),
              options.datadir + " is a file: --datadir must name a directory");
}

}  // namespace
}  // namespace otento::datadir
