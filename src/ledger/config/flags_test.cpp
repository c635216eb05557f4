#include <common/cli/help.hpp>
#include <ledger/config/flags.hpp>

#include <fmt/core.h>
#include <gtest/gtest.h>

#include <set>

#include <algorithm>
#include <map>

namespace otento::config {
namespace {

using cli::Flag;

const Flag* find(std::span<const Flag> flags, std::string_view name,
                 std::string_view subcommand = {}) {
    return cli::find_flag(flags, name, *find_subcommand(subcommand));
}

TEST(Flags, every_flag_does_or_says_something_and_nobody_has_two_of_a_name) {
    CommandLine line;
    const std::vector<Flag> flags = flags_into(line);
    std::map<std::string_view, bool> toggles;
    for (const Flag& flag : flags) {
        const bool is_toggle = flag.value.kind == cli::ValueKind::toggle;
        EXPECT_TRUE(flag.value.store || !flag.notice.empty() || !flag.rejection.empty())
            << flag.names.front();
        for (const auto name : flag.names) {
            EXPECT_EQ(find(flags, name)->value.kind == cli::ValueKind::toggle, is_toggle)
                << name << " takes a value for one subcommand and none for another";
            if (flag.commands.empty()) {
                EXPECT_TRUE(toggles.emplace(name, is_toggle).second) << name << " is there twice";
            }
        }
        for (const auto name : flag.commands) {
            ASSERT_NE(find_subcommand(name), nullptr) << name;
            EXPECT_EQ(find(flags, flag.names.front(), name), &flag) << flag.names.front();
        }
    }
}

TEST(Flags, the_nearest_name_is_one_that_the_subcommand_knows) {
    CommandLine line;
    const std::vector<Flag> flags = flags_into(line);
    const auto nearest = [&flags](std::string_view name, std::string_view subcommand = {}) {
        return cli::nearest_flag(flags, name, *find_subcommand(subcommand));
    };
    EXPECT_EQ(nearest("raftprot"), "raftport");
    EXPECT_EQ(nearest("rulez", "import"), "rules");
    EXPECT_EQ(nearest("nodes", "devnet"), "node");
    EXPECT_EQ(nearest("xqzwvkyjjj"), "");
}

TEST(Flags, renamed_flags_work_under_both_names) {
    for (const auto& [failed, reject] : {std::pair{"--members.failed", "--removed.reject"},
                                         std::pair{"--members.gone", "--removed.refuse"}}) {
        const auto line = parse_command_line(std::vector<std::string>{failed, "2,5", reject});
        ASSERT_TRUE(line) << line.error().message;
        EXPECT_EQ(line->options.members_failed, (std::vector<uint64_t>{2, 5})) << failed;
        EXPECT_TRUE(line->options.removed_rejects) << reject;
        EXPECT_TRUE(line->notices.empty());
    }
    const std::string help = help_text(*find_subcommand(""));
    EXPECT_NE(help.find("  --members.failed, --members.gone "), std::string::npos);
    EXPECT_NE(help.find("  --removed.reject, --removed.refuse"), std::string::npos);
}

TEST(Flags, renamed_flags_work_under_both_names_as_toml_keys) {
    for (const char* const toml : {"[members]\nfailed = [2, 5]\n[removed]\nreject = true\n",
                                   "[members]\ngone = [2, 5]\n[removed]\nrefuse = true\n"}) {
        CommandLine line;
        ASSERT_TRUE(apply_toml(line, toml)) << toml;
        EXPECT_EQ(line.options.members_failed, (std::vector<uint64_t>{2, 5})) << toml;
        EXPECT_TRUE(line.options.removed_rejects) << toml;
    }
}

TEST(Flags, help_lists_what_does_something) {
    const std::string all = help_text(*find_subcommand(""));
    EXPECT_NE(all.find("  --http, --rpc "), std::string::npos);
    EXPECT_NE(all.find("  --raftport PORT "), std::string::npos);
    EXPECT_NE(all.find("TCP port for Raft traffic (default: 50400)"), std::string::npos);
    EXPECT_EQ(all.find("Node."), std::string::npos) << "keys of a file are no flags";
    EXPECT_EQ(all.find("--ptm.url"), std::string::npos);
    EXPECT_NE(help_text(*find_subcommand("import")).find("  --rules WORD "), std::string::npos);
}

TEST(Flags, help_has_every_subcommand_and_fits_a_terminal) {
    const std::string all = help_text(*find_subcommand(""));
    for (const cli::Command& command : program().commands) {
        const std::string help = help_text(command);
        EXPECT_TRUE(help.starts_with(
            command.rejection.empty() || !command.arguments.empty() ? "usage: otento" : "otento"));
        const bool leads_on = !command.rejection.empty() && !command.arguments.empty();
        if (!command.name.empty() && !leads_on) {
            EXPECT_EQ(all.find(fmt::format("\n  {} ", command.name)) != std::string::npos,
                      command.rejection.empty())
                << command.name;
        }
        for (size_t at = 0; at < help.size();) {
            const size_t end = help.find('\n', at);
            const std::string line = help.substr(at, end - at);
            const auto columns = std::ranges::count_if(
                line, [](char c) { return (static_cast<uint8_t>(c) & 0xc0) != 0x80; });
            EXPECT_LE(columns, 80) << line;
            at = end + 1;
        }
    }
}

TEST(FlagHelp, no_two_flags_of_the_node_have_the_same_description) {
    CommandLine line;
    const auto flags = flags_into(line);
    std::set<std::string_view> descriptions;
    for (const cli::Flag* flag : cli::listed_flags(flags, program().commands.front())) {
        EXPECT_TRUE(descriptions.insert(flag->help).second) << flag->names.front();
    }
}

}  // namespace
}  // namespace otento::config
