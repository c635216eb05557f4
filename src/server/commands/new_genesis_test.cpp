#include <server/commands/new_genesis.hpp>

#include <gtest/gtest.h>

namespace otento::commands {
namespace {

TEST(NewGenesis, the_first_funded_account_is_the_default_administrator) {
    const std::string first = "0x" + std::string(40, '1');
    config::ToolOptions flags;
    flags.funded = {first, "0x" + std::string(40, '2'), first};
    flags.organisation = "ORG";
    const NewGenesis genesis = new_genesis(flags).value();
    EXPECT_NE(genesis.json.find("\"accounts\": [\"" + first + "\"]"), std::string::npos);
    EXPECT_EQ(genesis.json.find(first + "\": {"), genesis.json.rfind(first + "\": {"));
    EXPECT_TRUE(genesis.warning) << "one administrator is too few";
}

TEST(NewGenesis, rejects_incomplete_or_invalid_flags) {
    config::ToolOptions flags;
    flags.organisation = "ORG";
    EXPECT_TRUE(new_genesis(flags).error().show_usage);
    flags.organisation.clear();
    flags.administrators = {"0x" + std::string(40, '1')};
    EXPECT_TRUE(new_genesis(flags).error().show_usage);
    flags.funded = {"0x12"};
    EXPECT_TRUE(new_genesis(flags).error().text.starts_with("invalid value \"0x12\" for --fund"));
}

}  // namespace
}  // namespace otento::commands
