#include <apps/wallet/wallet_program.hpp>

#include <gtest/gtest.h>

#include <filesystem>
#include <fstream>

namespace otento::apps {
namespace {

using FlagNames = std::vector<std::string>;
const FlagNames STANDARD{"treasury-key", "decimals", "user-daily-limit", "total-daily-limit",
                         "chain-id"};
const FlagNames ALIASES{"office-key", "places", "each-day", "all-day", "chain"};
const std::vector<std::string> VALUES{"kms:treasury", "4", "500", "9000", "1337"};

void expect_values_after_parsing(const std::vector<std::string>& words) {
    WalletOptions options;
    cli::Arguments arguments;
    const auto flags = wallet_flags(options, arguments);
    const auto parsed = cli::parse(wallet_program(), flags, words, arguments);
    ASSERT_TRUE(parsed) << parsed.error();
    EXPECT_EQ(options.treasury_key, "kms:treasury");
    EXPECT_EQ(options.decimals, 4u);
    EXPECT_EQ(options.user_daily_limit, "500");
    EXPECT_EQ(options.total_daily_limit, "9000");
    EXPECT_EQ(options.chain_id, 1337u);
}

TEST(WalletFlags, accept_standard_names_and_aliases) {
    for (const FlagNames& names : {STANDARD, ALIASES}) {
        std::vector<std::string> words{"signer"};
        for (size_t i = 0; i < names.size(); ++i) {
            words.push_back("--" + names[i] + "=" + VALUES[i]);
        }
        expect_values_after_parsing(words);
    }
}

TEST(WalletFlags, accept_standard_names_and_aliases_as_toml_keys) {
    std::string pattern = std::filesystem::temp_directory_path() / "otento-flags-XXXXXX";
    const std::string folder = mkdtemp(pattern.data());
    const std::string path = folder + "/wallet.toml";
    for (const FlagNames& names : {STANDARD, ALIASES}) {
        std::ofstream file(path);
        for (size_t i = 0; i < names.size(); ++i) {
            file << names[i] << " = \"" << VALUES[i] << "\"\n";
        }
        file.close();
        expect_values_after_parsing({"signer", "--config", path});
    }
    std::filesystem::remove_all(folder);
}

}  // namespace
}  // namespace otento::apps
