#include <tools/attest/setup.hpp>

#include <tools/attest/testing/parties.hpp>

#include <gtest/gtest.h>

namespace otento::attest {
namespace {

TEST(AttestSetup, a_policy_requires_a_majority_of_each_group) {
    const testing::Parties parties;
    const tlog::Policy policy = parties.policy(3);
    const auto met = [&policy](std::vector<tlog::Cosigner> cosigners) {
        return tlog::quorum_met(policy, cosigners);
    };
    EXPECT_TRUE(met({{0}, {2}, {3}}));
    EXPECT_FALSE(met({{0}, {3}}));
    EXPECT_FALSE(met({{0}, {1}, {2}}));
}

TEST(AttestSetup, rejects_witnesses_that_would_change_the_policy) {
    const testing::Parties parties;
    const std::string key = tlog::format_verifier_key(parties.witness.verifier());
    for (const std::string& witness :
         {key, key + " ftp://w", key + " http://w\nquorum none", key + " http://w#x",
          key + " http://w," + key + " http://v",
          tlog::format_verifier_key(parties.log.verifier()) + " http://w"}) {
        EXPECT_FALSE(format_policy({.log = parties.log.verifier(), .witnesses = {witness}}))
            << witness;
    }
    EXPECT_FALSE(format_policy(
        {.log = parties.log.verifier(), .witnesses = {key + " http://w"}, .witness_quorum = 2}));
}

TEST(AttestSetup, the_publisher_needs_its_own_policy_and_chain) {
    const testing::Parties parties;
    tlog::Policy policy = parties.policy(3);
    EXPECT_TRUE(check_publisher_setup(policy, parties.log));
    EXPECT_FALSE(
        check_publisher_setup(policy, testing::make_key(parties.origin, tlog::KeyType::log, 1)));
    policy.witnesses.back().url.clear();
    EXPECT_FALSE(check_publisher_setup(policy, parties.log));
    EXPECT_FALSE(check_log_genesis(parties.log, Hash{}));
}

}  // namespace
}  // namespace otento::attest
