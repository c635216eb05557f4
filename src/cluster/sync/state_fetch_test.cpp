// Checks which seals a joining node accepts on the head block of a fetched state.
#include <cluster/sync/state_fetch.hpp>

#include <cluster/consensus/seal.hpp>
#include <ledger/chain/testing/fixture.hpp>

#include <gtest/gtest.h>

namespace otento::sync {
namespace {

class FetchedSealTest : public ::testing::Test {
  protected:
    static constexpr uint8_t MEMBER = 1;
    static constexpr uint8_t NON_MEMBER = 2;
    static constexpr uint8_t UNSEALED = 0;

    /// Makes the chain a GoQuorum chain that switches to Otento's rules at `switch_block`.
    void use_imported_chain(uint64_t switch_block) {
        types::ChainConfig& config = world.config;
        config.rule_set = types::RuleSet::classic;
        config.classic.switch_block = switch_block;
        config.classic.switch_forks = config.forks;
        config.forks.berlin_block = config.forks.london_block = config.forks.paris_block = {};
        config.forks.shanghai_time = config.forks.cancun_time = {};
        config.forks.prague_time = config.forks.osaka_time = {};
    }

    /// Adds a block that `signer` seals under Raft ID 1. Returns why a joining node rejects the
    /// resulting state, or an empty string.
    std::string rejection_with_head(uint8_t signer, uint64_t log_index) {
        {
            const auto source = chain::testing::open_chain(folder.path("chain"), world);
            chain::testing::ListSource no_transactions({});
            chain::BuildRequest request;
            request.header.timestamp = source->head_number() + 1;
            request.source = &no_transactions;
            request.allow_empty = true;
            if (signer != UNSEALED) {
                request.seal = [signer](types::Header& header) {
                    consensus::seal_header(
                        header,
                        {.raft_id = 1, .term = 1, .timestamp_ns = header.timestamp * 1'000'000'000},
                        chain::testing::key(signer).secret);
                };
            }
            const auto block = source->build(nullptr, request);
            if (!block || !source->commit(*block, log_index) || !source->flush()) {
                return "the test cannot build the block";
            }
        }
        const auto fetched =
            open_fetched({.path = folder.path("chain"), .genesis = world},
                         {{1, *crypto::public_key(chain::testing::key(MEMBER).secret)}});
        if (!fetched) {
            return fetched.error();
        }
        const auto verified_state = verify_state(**fetched);
        return verified_state ? std::string() : verified_state.error();
    }

    chain::testing::TempFolder folder;
    types::Genesis world = chain::testing::genesis();
};

TEST_F(FetchedSealTest, requires_the_seal_of_a_member) {
    EXPECT_EQ(rejection_with_head(MEMBER, 1), "");
    EXPECT_EQ(rejection_with_head(NON_MEMBER, 2),
              "block 2 of the fetched state: the block is not sealed by member 1, which its seal "
              "names as the signer");
}

TEST_F(FetchedSealTest, checks_the_seal_of_an_imported_chain_from_its_switch_block) {
    use_imported_chain(2);
    EXPECT_EQ(rejection_with_head(UNSEALED, 1), "");
    EXPECT_EQ(rejection_with_head(NON_MEMBER, 2),
              "block 2 of the fetched state: the block is not sealed by member 1, which its seal "
              "names as the signer");
    EXPECT_TRUE(rejection_with_head(UNSEALED, 3).starts_with("block 3 of the fetched state"));
    EXPECT_EQ(rejection_with_head(MEMBER, 4), "");
}

TEST_F(FetchedSealTest, accepts_a_restored_head_that_an_earlier_cluster_sealed) {
    EXPECT_EQ(rejection_with_head(NON_MEMBER, 0), "");
    EXPECT_TRUE(rejection_with_head(UNSEALED, 0).starts_with("block 2 of the fetched state"));
}

}  // namespace
}  // namespace otento::sync
