// Tests genesis files with many accounts: reading them, skipping them and locating an invalid one.
#include <common/text/testing/temporary_folder.hpp>
#include <common/text/text_file.hpp>
#include <ledger/config/genesis.hpp>

#include <fmt/core.h>
#include <gtest/gtest.h>

namespace otento::config {
namespace {

constexpr size_t ACCOUNTS = 5'000;  // Enough for several batches of accounts.

std::string document(size_t wrong = ACCOUNTS) {
    std::string out =
        "{\"config\": {\"chainId\": 5, \"otento\": {}}, \"gasLimit\": \"0x1\", \"alloc\": {\n";
    for (size_t i = 0; i < ACCOUNTS; ++i) {
        out += fmt::format("\"0x{:040x}\": {{\"balance\": \"{}\"}}{}\n", (i * 7919) % ACCOUNTS,
                           i == wrong ? "x" : std::to_string(i), i + 1 == ACCOUNTS ? "" : ",");
    }
    return out + "}, \"timestamp\": \"0x7\"}\n";
}

TEST(GenesisSize, accounts_read_in_batches_are_unchanged) {
    const text::testing::TemporaryFolder folder;
    const std::string path = folder.path() + "/genesis.json";
    ASSERT_TRUE(text::write_text_file(path, document(), false));
    const auto genesis = load_genesis(path);
    ASSERT_TRUE(genesis) << genesis.error().message;
    EXPECT_EQ(genesis->alloc.size(), ACCOUNTS);
    for (size_t i = 0; i < ACCOUNTS; ++i) {
        Address address;
        store_be(address.data() + 12, uint64_t{(i * 7919) % ACCOUNTS});
        EXPECT_EQ(genesis->alloc.at(address).balance, uint256{i});
    }
    EXPECT_EQ(genesis->timestamp, 7u);
}

TEST(GenesisSize, all_but_the_accounts_can_be_read_alone) {
    const text::testing::TemporaryFolder folder;
    const std::string path = folder.path() + "/genesis.json";
    ASSERT_TRUE(text::write_text_file(path, document(), false));
    const auto genesis = load_genesis_config(path);
    ASSERT_TRUE(genesis) << genesis.error().message;
    EXPECT_TRUE(genesis->alloc.empty());
    EXPECT_EQ(genesis->config.chain_id, 5u);
    EXPECT_EQ(genesis->timestamp, 7u);
}

TEST(GenesisSize, one_wrong_account_among_many_is_named) {
    const text::testing::TemporaryFolder folder;
    const std::string path = folder.path() + "/genesis.json";
    ASSERT_TRUE(text::write_text_file(path, document(3'000), false));
    const auto genesis = load_genesis(path);
    ASSERT_FALSE(genesis);
    EXPECT_TRUE(genesis.error().message.starts_with(path + ": line 3002, column 59: alloc.0x"))
        << genesis.error().message;
}

TEST(GenesisSize, comma_errors_at_batch_boundaries_are_detected) {
    // Each account fills a batch, so every comma falls on a batch boundary.
    std::string good =
        "{\"config\": {\"chainId\": 5, \"otento\": {}}, \"gasLimit\": 1, \"alloc\": {";
    for (int i = 1; i <= 4; ++i) {
        good += fmt::format("\n\"0x{:040x}\": {{\"balance\": 1, \"comment\": \"{}\"}}{}", i,
                            std::string(40'000, 'x'), i == 4 ? "" : ",");
    }
    good += "\n}}";
    const auto genesis = parse_genesis(good);
    ASSERT_TRUE(genesis) << genesis.error().message;
    EXPECT_EQ(genesis->alloc.size(), 4u);
    const auto refused = [](const std::string& text, std::string_view why) {
        const auto parsed = parse_genesis(text);
        return !parsed && parsed.error().message.find(why) != std::string::npos;
    };
    for (size_t comma = good.find(",\n"); comma != std::string::npos;
         comma = good.find(",\n", comma + 1)) {
        std::string text = good;
        text[comma] = ' ';
        EXPECT_TRUE(refused(text, "expected a comma")) << comma;
        text[comma] = ',';
        text.insert(comma, ",");
        EXPECT_TRUE(refused(text, "unexpected comma")) << comma;
    }
    std::string text = good;
    text.insert(text.size() - 3, ",");
    EXPECT_TRUE(refused(text, "unexpected comma"));
}

}  // namespace
}  // namespace otento::config
