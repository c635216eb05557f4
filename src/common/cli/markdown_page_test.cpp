#include <common/cli/markdown_page.hpp>

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace otento::cli {
namespace {

TEST(MarkdownPage, lists_each_flag_under_its_command_and_escapes_markup) {
    using ::testing::HasSubstr;
    const Command commands[] = {{"", "[flags]", "", "Runs a server."},
                                {"copy", "", "FILE", "Copy a file"}};
    bool fast = false;
    const Flag flags[] = {
        {{"fast", "quick"}, {ValueKind::toggle, fast}, "Either a|b or *"},
        {.names = {"force"}, .value = ValueKind::toggle, .help = "Overwrite", .commands = {"copy"}},
        {.names = {"mine"}, .value = ValueKind::toggle, .notice = "has no effect"},
    };
    const std::string page = markdown_page({.name = "demo", .commands = commands}, flags);
    EXPECT_THAT(page, HasSubstr("| `--fast, --quick` | Either a\\|b or \\* |\n"));
    EXPECT_THAT(page, HasSubstr("## demo copy\n\n```\ndemo copy FILE\n```\n\nCopy a file\n\n"
                                "| Flag | Description |\n|---|---|\n| `--force` | Overwrite |\n"));
    EXPECT_THAT(page, HasSubstr("| `--mine` | accepted | has no effect |\n"));
}

}  // namespace
}  // namespace otento::cli
