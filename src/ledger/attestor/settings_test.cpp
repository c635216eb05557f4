#include <ledger/attestor/settings.hpp>

#include <common/tlog/testing/signers.hpp>
#include <ledger/chain/testing/fixture.hpp>

#include <gtest/gtest.h>

#include <fstream>

namespace otento::attestor {
namespace {

TEST(AttestorSettings, domain_comes_from_the_flag_or_the_default) {
    EXPECT_EQ(load_settings({}, Hash{}).value().origin.domain, tlog::DEFAULT_DOMAIN);
    EXPECT_EQ(load_settings({"a.example", ""}, Hash{}).value().origin.domain, "a.example");
    EXPECT_FALSE(load_settings({"https://a.example", ""}, Hash{}));
}

TEST(AttestorSettings, policy_must_fit_the_chain_and_require_members) {
    const chain::testing::TempFolder folder;
    const std::string path = folder.path("policy");
    const tlog::Origin origin{"a.example", tlog::testing::filled(9), 3};
    const tlog::testing::Signers keys(tlog::format_origin(origin));
    const auto error = [&](const std::string& domain, const Hash& genesis) {
        return load_settings({domain, path}, genesis).error();
    };
    EXPECT_TRUE(error("", origin.genesis).starts_with("--attest.policy "));

    std::ofstream(path) << keys.policy();
    const Settings settings = load_settings({"", path}, origin.genesis).value();
    EXPECT_EQ(settings.origin, origin);
    EXPECT_TRUE(settings.policy);
    EXPECT_TRUE(error("", Hash{}).contains("another ledger"));
    EXPECT_TRUE(error("b.example", origin.genesis).contains("use one domain"));

    std::ofstream(path) << keys.policy("quorum auditor\n");
    EXPECT_TRUE(error("", origin.genesis).contains("no cosignature of a member"));
}

}  // namespace
}  // namespace otento::attestor
