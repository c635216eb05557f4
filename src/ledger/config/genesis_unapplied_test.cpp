// Every key of GoQuorum's chain configuration must change the rules or be reported.
#include <ledger/config/genesis.hpp>

#include <fmt/core.h>
#include <gtest/gtest.h>

namespace otento::config {
namespace {

struct ReadConfig {
    types::Genesis genesis;
    std::vector<std::string> notices;
};

/// Parses a GoQuorum genesis file whose `config` has these additional members.
ReadConfig read_config(const std::string& members) {
    ReadConfig out;
    auto genesis = parse_genesis(fmt::format(R"({{"config": {{"chainId": 10, "isQuorum": true, {}}},
                         "gasLimit": 1, "difficulty": 0, "alloc": {{}}}})",
                                             members),
                                 &out.notices);
    EXPECT_TRUE(genesis) << members << ": " << genesis.error().message;
    out.genesis = std::move(genesis).value_or(types::Genesis{});
    return out;
}

void expect_applied_or_reported(const std::string& members) {
    const ReadConfig plain = read_config(R"("ethash": {})");
    const ReadConfig read = read_config(members);
    const bool applied = print_genesis(read.genesis) != print_genesis(plain.genesis);
    EXPECT_NE(applied, !read.notices.empty()) << members;
    for (const std::string& notice : read.notices) {
        EXPECT_EQ(notice.find("unknown key"), std::string::npos) << notice;
    }
}

// The keys are those of ChainConfig and Transition in params/config.go of GoQuorum 24.4.
TEST(GenesisUnapplied, every_key_of_goquorum_is_either_applied_or_reported) {
    for (const char* key :
         {"homesteadBlock", "eip150Block", "eip155Block", "eip158Block", "byzantiumBlock",
          "constantinopleBlock", "petersburgBlock", "istanbulBlock", "muirGlacierBlock",
          "berlinBlock", "yoloV3Block", "catalystBlock", "txnSizeLimit", "maxCodeSize",
          "qip714Block", "maxCodeSizeChangeBlock", "privacyEnhancementsBlock",
          "privacyPrecompileBlock", "enableGasPriceBlock"}) {
        expect_applied_or_reported(fmt::format(R"("{}": 48)", key));
    }
    for (const char* member : {R"("clique": {})", R"("istanbul": {})", R"("ibft": {})",
                               R"("qbft": {})", R"("isMPS": true)"}) {
        expect_applied_or_reported(member);
    }
    for (const char* key :
         {"algorithm", "epochlength", "blockperiodseconds", "emptyblockperiodseconds",
          "requesttimeoutseconds", "contractsizelimit", "validatorcontractaddress", "validators",
          "validatorselectionmode", "miner.gaslimit", "transactionSizeLimit", "blockReward",
          "beneficiaryMode", "miningBeneficiary", "maxRequestTimeoutSeconds"}) {
        expect_applied_or_reported(
            fmt::format(R"("transitions": [{{"block": 5, "{}": 48}}])", key));
    }
    for (const char* key : {"enhancedPermissioningEnabled", "privacyEnhancementsEnabled",
                            "privacyPrecompileEnabled", "gasPriceEnabled", "2FPlus1Enabled"}) {
        expect_applied_or_reported(
            fmt::format(R"("transitions": [{{"block": 5, "{}": true}}])", key));
    }
}

TEST(GenesisUnapplied, switched_off_features_need_no_notice) {
    EXPECT_EQ(read_config(R"("isMPS": false, "qbft": null, "transitions": [
        {"block": 0, "validators": null, "gasPriceEnabled": false, "transactionSizeLimit": 0},
        {"block": 9, "gasPriceEnabled": true, "privacyPrecompileEnabled": false}])")
                  .notices,
              std::vector<std::string>{});
}

TEST(GenesisUnapplied, rules_that_differ_from_goquorum_are_named) {
    for (const char* members : {
             R"("yoloV3Block": 5)",
             R"("transitions": [{"block": 1, "gasPriceEnabled": true},
                                {"block": 2, "gasPriceEnabled": false}])",
             R"("enableGasPriceBlock": 9, "transitions": [{"block": 1, "gasPriceEnabled": true}])",
             R"("maxCodeSize": 64, "transitions": [{"block": 1, "contractsizelimit": 0}])",
         }) {
        const auto notices = read_config(members).notices;
        ASSERT_FALSE(notices.empty()) << members;
        EXPECT_NE(notices[0].find("not supported: "), std::string::npos) << notices[0];
    }
}

TEST(GenesisUnapplied, transaction_size_limits_change_at_their_blocks_and_survive_printing) {
    const ReadConfig read = read_config(R"("transitions": [
        {"block": 3, "transactionSizeLimit": 128}, {"block": 5, "contractsizelimit": 32},
        {"block": 7, "transactionSizeLimit": 32}])");
    const auto again = parse_genesis(print_genesis(read.genesis));
    ASSERT_TRUE(again) << again.error().message;
    EXPECT_EQ(again->config.tx_size_at(2), 64u * 1024);
    EXPECT_EQ(again->config.tx_size_at(3), 128u * 1024);
    EXPECT_EQ(again->config.tx_size_at(6), 128u * 1024);
    EXPECT_EQ(again->config.tx_size_at(7), 32u * 1024);
}

}  // namespace
}  // namespace otento::config
