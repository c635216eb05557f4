#include <server/lifecycle/chain_loader.hpp>

#include <ledger/chain/testing/fixture.hpp>
#include <server/datadir/devnet.hpp>

#include <gtest/gtest.h>

#include <fstream>

namespace otento::lifecycle {
namespace {

class ChainLoaderTest : public ::testing::Test {
  protected:
    ChainLoaderTest() { options.datadir = folder.path("data"); }

    /// Passes a genesis file with these funded accounts as --genesis.
    void use_genesis(const std::vector<Address>& accounts) {
        options.genesis = folder.path("genesis.json");
        std::ofstream(options.genesis) << datadir::sample_genesis(1337, accounts, "", {});
    }

    /// Returns the error code of load_chain(), or "OK".
    std::string_view load(LoadedChain& out) {
        const auto loaded =
            load_chain(options, datadir::open_datadir(options).value(), *disk, damage, out);
        return loaded ? "OK" : loaded.error().code.name;
    }

    chain::testing::TempFolder folder;
    config::NodeOptions options;
    std::unique_ptr<disk::Disk> disk = disk::make_posix_disk();
    health::ChainHealth damage;
    LoadedChain first;
    LoadedChain second;
};

TEST_F(ChainLoaderTest, a_directory_without_a_genesis_has_its_own_code) {
    EXPECT_EQ(load(first), "GENESIS_UNUSABLE");
}

TEST_F(ChainLoaderTest, a_locked_directory_has_its_own_code) {
    use_genesis({});
    ASSERT_EQ(load(first), "OK");
    EXPECT_EQ(load(second), "DATADIR_IN_USE");
}

TEST_F(ChainLoaderTest, the_genesis_of_another_chain_has_its_own_code) {
    use_genesis({});
    ASSERT_EQ(load(first), "OK");
    first.chain.reset();
    use_genesis({chain::testing::key(1).address});
    EXPECT_EQ(load(second), "GENESIS_MISMATCH");
}

}  // namespace
}  // namespace otento::lifecycle
