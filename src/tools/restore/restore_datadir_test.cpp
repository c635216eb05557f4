// Tests which data directories and chain rules a restore accepts.
#include <ledger/chain/testing/fixture.hpp>
#include <ledger/config/genesis.hpp>
#include <tools/archive/rules_file.hpp>
#include <tools/archive/testing/memory_store.hpp>
#include <tools/archive/writer.hpp>
#include <tools/archiver/genesis_document.hpp>
#include <tools/restore/error_codes.hpp>
#include <tools/restore/restore_datadir.hpp>
#include <tools/restore/restore_rules.hpp>

#include <gtest/gtest.h>

#include <filesystem>
#include <fstream>
#include <iterator>

namespace otento::restore {
namespace {

class RestoreDatadirTest : public ::testing::Test {
  protected:
    void SetUp() override {
        options.datadir = directory.root;
        ASSERT_TRUE(archive::Writer::open(store, original.identity, original.text).has_value());
        catalog = **archive::read_catalog(store);
    }

    static archiver::GenesisDocument describe(const types::Genesis& genesis) {
        return *archiver::read_genesis_document(config::print_genesis(genesis), "genesis.json");
    }
    /// Records a postponed fork in the archive and returns the genesis document that has it.
    std::string record_fork() {
        types::Genesis genesis = chain::testing::genesis();
        genesis.config.forks.osaka_time = 4'000'000'000;
        const archiver::GenesisDocument document = describe(genesis);
        store.files[archive::RULES_FILE] =
            to_bytes(bytes_of(archive::print_rules_file(document.rules)));
        return document.text;
    }
    void initialize(const std::string& genesis) const {
        std::filesystem::create_directories(directory.geth());
        std::ofstream(directory.genesis()) << genesis;
    }

    const chain::testing::TempFolder folder;
    const config::Datadir directory{.root = folder.path("data")};
    const archiver::GenesisDocument original = describe(chain::testing::genesis());
    config::NodeOptions options;
    archive::testing::MemoryStore store;
    archive::Catalog catalog;
};

TEST_F(RestoreDatadirTest, accepts_a_new_directory_and_one_of_the_same_chain) {
    EXPECT_TRUE(check_datadir(options, original.identity).has_value());
    EXPECT_FALSE(std::filesystem::exists(directory.root));
    initialize(original.text);
    EXPECT_TRUE(check_datadir(options, original.identity).has_value());
}

TEST_F(RestoreDatadirTest, rejects_an_unknown_chain_another_chain_and_a_used_directory) {
    std::filesystem::create_directories(directory.chain());
    EXPECT_EQ(check_datadir(options, original.identity).error().code, RESTORE_DATADIR_CONFLICT);
    initialize(original.text);
    EXPECT_EQ(check_datadir(options, {}).error().code, RESTORE_DATADIR_CONFLICT);
    std::filesystem::create_directories(datadir::raft_log_directory(options));
    EXPECT_EQ(check_datadir(options, original.identity).error().code, RESTORE_DATADIR_CONFLICT);
}

TEST_F(RestoreDatadirTest, uses_the_newest_recorded_rules) {
    EXPECT_EQ(*genesis_for_restore(store, catalog), original.text);
    const std::string current = record_fork();
    EXPECT_EQ(*genesis_for_restore(store, catalog), current);
}

TEST_F(RestoreDatadirTest, rejects_a_directory_with_rules_that_have_been_replaced) {
    initialize(original.text);
    EXPECT_TRUE(check_initialized_rules(directory, store, catalog).has_value());
    record_fork();
    EXPECT_EQ(check_initialized_rules(directory, store, catalog).error().code,
              RESTORE_RULES_OUTDATED);
}

TEST_F(RestoreDatadirTest, rejects_a_chain_that_is_past_the_target) {
    constexpr uint64_t BLOCK_TIME_S = 1'795'330'293;
    const auto copy = chain::testing::open_chain(folder.path("chain"), chain::testing::genesis());
    const auto transfer = chain::testing::transfer(chain::testing::key(1), 0,
                                                   chain::testing::key(2).address, uint256(1));
    ASSERT_TRUE(copy->commit(chain::testing::build(*copy, nullptr, {transfer}, BLOCK_TIME_S), 0)
                    .has_value());
    EXPECT_TRUE(check_not_past_target(*copy, {.block = 1}, "dir").has_value());
    EXPECT_EQ(check_not_past_target(*copy, {.block = 0}, "dir").error().code,
              RESTORE_DATADIR_CONFLICT);
    EXPECT_FALSE(check_not_past_target(*copy, {.time_ns = 1}, "dir").has_value());
}

TEST_F(RestoreDatadirTest, writes_the_generation_where_the_node_reads_it) {
    initialize(original.text);
    ASSERT_TRUE(write_generation(directory, 42).has_value());
    std::ifstream file(directory.root + "/geth/generation");
    EXPECT_EQ(std::string(std::istreambuf_iterator<char>(file), {}), "42\n");
}

}  // namespace
}  // namespace otento::restore
