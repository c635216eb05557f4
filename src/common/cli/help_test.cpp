#include <common/cli/help.hpp>

#include <gtest/gtest.h>

namespace otento::cli {
namespace {

using enum ValueKind;

constexpr Command SHOWN_COMMANDS[] = {
    {.flags = "--folder DIR", .summary = "Serves a folder."},
    {.name = "copy", .arguments = "FILE…", .summary = "Copy files"},
    {.name = "key new", .summary = "Make a key", .takes_program_flags = false},
    {.name = "key", .arguments = "SUBCOMMAND", .rejection = "needs to know what to do: key new"},
    {.name = "paste", .rejection = "not supported; copy"},
};
constexpr Program SHOWN_PROGRAM{
    .name = "tool", .commands = SHOWN_COMMANDS, .remarks = "Flags of the server:"};

std::string help(const Command& command) {
    static uint16_t port_number = 80;
    static std::string folder;
    const std::vector<Flag> flags{
        {.names = {"port", "p", "Node.Port"},
         .value = {port, port_number},
         .help = "Port to listen at",
         .group = "Network"},
        {.names = {"folder", "a-name-that-is-as-long"},
         .value = {path, folder},
         .help = "What is served, from the first file to the last one, and all of them at once",
         .group = "Files"},
        {.names = {"old"}, .value = text, .notice = "has no effect"},
        {.names = {"fast"}, .value = toggle, .help = "Copies fast", .commands = {"copy"}},
    };
    return help_text(SHOWN_PROGRAM, flags, command);
}

TEST(Help, program_help_lists_subcommands_and_flags_in_80_columns) {
    EXPECT_EQ(help(SHOWN_COMMANDS[0]), R"(usage: tool --folder DIR
       tool SUBCOMMAND [flags] [arguments]

Serves a folder.

Subcommands
  copy FILE…                    Copy files
  key new                       Make a key

Flags of the server:

Network
  --port, --p PORT              Port to listen at (default: 80)

Files
  --folder, --a-name-that-is-as-long PATH
                                What is served, from the first file to the last
                                one, and all of them at once
)");
}

TEST(Help, subcommand_help_lists_its_own_flags) {
    EXPECT_EQ(help(SHOWN_COMMANDS[1]), R"(usage: tool copy FILE…

Copy files

Flags
  --fast                        Copies fast

The flags of 'tool' are also accepted here; 'tool --help' lists them.
)");
    EXPECT_EQ(help(SHOWN_COMMANDS[2]), "usage: tool key new\n\nMake a key\n");
}

TEST(Help, an_unsupported_command_names_the_alternative) {
    EXPECT_EQ(help(SHOWN_COMMANDS[3]), R"(usage: tool key SUBCOMMAND

Subcommands
  key new                       Make a key
)");
    EXPECT_EQ(help(SHOWN_COMMANDS[4]), "tool paste: not supported; copy\n");
}

}  // namespace
}  // namespace otento::cli
