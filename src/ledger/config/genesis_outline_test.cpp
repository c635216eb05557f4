// Tests the part of a genesis file that a node reads at every start.
#include <common/text/testing/temporary_folder.hpp>
#include <ledger/config/genesis.hpp>
#include <ledger/config/genesis_outline.hpp>

#include <gtest/gtest.h>

#include <fstream>

namespace otento::config {
namespace {

const std::string DOCUMENT = R"({
  "config": { "chainId": 10, "otento": {} },
  "extraData": "0x", "comment": "say \"alloc\": {\\",
  "Alloc": { "0x0000000000000000000000000000000000000001": { "balance": "1", "comment": "}" },
    "0x0000000000000000000000000000000000000002": { "balance": "2", "code": "0x00" } },
  "gasLimit": "0x2faf0800", "difficulty": "0x0"
})";

TEST(GenesisOutline, has_the_same_configuration_as_the_full_genesis) {
    const text::testing::TemporaryFolder folder;
    const std::string path = folder.path() + "/genesis.json";
    const auto whole = parse_genesis(DOCUMENT);
    ASSERT_TRUE(whole) << whole.error().message;
    const std::string printed = print_genesis(*whole);
    std::ofstream(path) << printed;
    const auto outline = load_genesis_outline(path);
    ASSERT_TRUE(outline) << outline.error().message;
    types::Genesis without = *whole;
    without.config = outline->config;
    EXPECT_EQ(print_genesis(without), printed);
    EXPECT_EQ(outline->digest, digest_document(printed));
}

TEST(GenesisOutline, the_digest_tells_documents_apart) {
    std::string large(200'000, ' ');
    const Hash digest = digest_document(large);
    EXPECT_EQ(digest, digest_document(large));
    large[150'000] = 'x';
    EXPECT_NE(digest, digest_document(large));
    EXPECT_NE(digest_document(""), digest_document(" "));
}

}  // namespace
}  // namespace otento::config
