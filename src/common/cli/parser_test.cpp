// Tests the parser with its own small table. The config module tests otento's real flags.
#include <common/cli/parser.hpp>

#include <gtest/gtest.h>

namespace otento::cli {
namespace {

using enum ValueKind;

constexpr Command PARSED_COMMANDS[] = {
    {},
    {.name = "copy", .flags = "--to DIR", .arguments = "FILE [FIRST LAST]"},
    {.name = "key new", .takes_program_flags = false},
    {.name = "key", .rejection = "needs to know what to do: key new"},
    {.name = "help"},
    {.name = "version"},
};
constexpr Program PARSED_PROGRAM{.name = "tool", .commands = PARSED_COMMANDS};

struct Parsed {
    std::string error;
    Arguments arguments;
    uint16_t port = 1;
    bool fast = false;
    std::string folder;
    std::string name;
    std::string settings;
    uint64_t first = 0;
};

using Words = std::vector<std::string>;

Parsed parse(const Words& words) {
    Parsed out;
    const auto read = [&out](std::string_view file) -> Wrong {
        out.settings += file;
        out.port = 7;
        return file == "bad" ? Wrong("bad: line 1: no") : std::nullopt;
    };
    const std::vector<Flag> flags{
        {{"port", "p"}, {port, out.port}},
        {{"fast"}, {toggle, out.fast}},
        {{"name"}, {text, out.name}},
        {.names = {"config"}, .value = {path, read}, .is_file = true},
        {.names = {"old"}, .value = text, .notice = "has no effect"},
        {.names = {"danger"}, .value = toggle, .rejection = "it would do harm"},
        {.names = {"to"}, .value = {path, out.folder}, .commands = {"copy"}},
        {.names = {"FIRST"}, .value = {number, out.first}, .commands = {"copy"}},
    };
    if (const auto parsed = cli::parse(PARSED_PROGRAM, flags, words, out.arguments); !parsed) {
        out.error = parsed.error();
    }
    return out;
}

TEST(Parser, takes_every_way_to_write_a_flag) {
    for (const Words& words : std::vector<Words>{{"--port", "5"},
                                                 {"--port=5"},
                                                 {"-port", "5"},
                                                 {"-p=5"},
                                                 {"--PORT", "5"},
                                                 {"--port", "=", "5"},
                                                 {"--port", "=5"},
                                                 {"--port 5"},
                                                 {"---port", "5\r"},
                                                 {"—port", "５"},
                                                 {"--port", "4", "-p", "5"}}) {
        const Parsed parsed = parse(words);
        EXPECT_EQ(parsed.error, "") << words[0];
        EXPECT_EQ(parsed.port, 5) << words[0];
    }
    EXPECT_TRUE(parse({"--fast"}).fast);
    EXPECT_TRUE(parse({"--fast=true"}).fast);
    EXPECT_FALSE(parse({"--fast", "--fast=false"}).fast);
    EXPECT_EQ(parse({"--name", "--b"}).name, "--b") << "no flag of that name, so a value";
    EXPECT_EQ(parse({"--name==b"}).name, "=b");
}

TEST(Parser, a_dash_without_a_name_is_no_flag) {
    for (const char* const word : {"-", "--=5", "-=", "- x", "—"}) {
        const Parsed parsed = parse({"copy", word});
        EXPECT_EQ(parsed.error, "") << word;
        EXPECT_EQ(parsed.arguments.positional.size(), 1u) << word;
    }
}

TEST(Parser, a_subcommand_may_come_before_between_or_after_flags) {
    for (const Words& words : std::vector<Words>{{"copy", "--to", "d", "--fast", "a"},
                                                 {"--to", "d", "--fast", "copy", "a"},
                                                 {"--fast", "Copy", "a", "--to=d"}}) {
        const Parsed parsed = parse(words);
        EXPECT_EQ(parsed.error, "") << words[0];
        EXPECT_EQ(parsed.arguments.command, &PARSED_COMMANDS[1]) << words[0];
        EXPECT_EQ(parsed.arguments.positional, Words{"a"});
        EXPECT_EQ(parsed.folder, "d");
        EXPECT_TRUE(parsed.fast);
    }
    EXPECT_EQ(parse({"key", "new"}).arguments.command, &PARSED_COMMANDS[2]);
    EXPECT_EQ(parse({"key"}).error, "tool key: needs to know what to do: key new");
    EXPECT_EQ(parse({"kopy"}).error,
              "unknown subcommand \"kopy\"; did you mean copy? see tool --help");
}

TEST(Parser, arguments_are_counted_and_go_where_their_row_says) {
    EXPECT_EQ(parse({"copy", "a", "3", "4"}).first, 3u);
    EXPECT_EQ(parse({"copy", "a", "x", "4"}).error,
              "invalid value \"x\" for FIRST: must be a number from 0 to 18446744073709551615");
    constexpr const char* USAGE = "; usage: tool copy --to DIR FILE [FIRST LAST]";
    EXPECT_EQ(parse({"copy"}).error, std::string("missing argument FILE") + USAGE);
    EXPECT_EQ(parse({"copy", "a", "3"}).error, std::string("missing argument LAST") + USAGE);
    EXPECT_EQ(parse({"copy", "a", "3", "4", "b"}).error,
              std::string("unexpected argument \"b\"") + USAGE);
    EXPECT_EQ(parse({"copy", "--", "--fast"}).arguments.positional, Words{"--fast"});
}

TEST(Parser, errors_name_the_flag_the_value_and_the_remedy) {
    EXPECT_EQ(parse({"--port", "65536"}).error,
              "invalid value \"65536\" for --port: must be a number from 0 to 65535");
    EXPECT_EQ(parse({"--port"}).error, "flag needs an argument: --port PORT");
    EXPECT_EQ(parse({"--port", "--fast"}).error,
              "flag needs an argument: --port PORT; --fast is a flag");
    EXPECT_EQ(parse({"--prot", "1"}).error, "unknown flag --prot; did you mean --port?");
    EXPECT_EQ(parse({"--to", "d"}).error,
              "unknown flag --to for 'tool'; that flag is an option of the command 'tool copy'");
    EXPECT_EQ(
        parse({"key", "new", "--fast"}).error,
        "unknown flag --fast for 'tool key new'; that flag is an option of the command 'tool'");
    EXPECT_EQ(parse({"--fast", "true"}).error,
              "unexpected argument \"true\": give a boolean flag its value with an equals sign, as "
              "in --flag=true");
    EXPECT_EQ(parse({"--danger"}).error, "--danger is not supported: it would do harm");
    EXPECT_EQ(parse({"--danger=false"}).error, "");
}

TEST(Parser, files_of_settings_are_read_first) {
    const Parsed parsed = parse({"--port", "5", "--config", "a", "--config", "b"});
    EXPECT_EQ(parsed.port, 5);
    EXPECT_EQ(parsed.settings, "ab");
    EXPECT_TRUE(parsed.arguments.notices.empty()) << "both count";
    EXPECT_EQ(parse({"--config", "bad"}).error, "bad: line 1: no");
}

TEST(Parser, warns_about_suspicious_but_accepted_values) {
    EXPECT_EQ(parse({"--old", "x"}).arguments.notices, Words{"--old: has no effect"});
    EXPECT_EQ(parse({"--port", "1", "-p", "2"}).arguments.notices,
              Words{"-p is given twice: using \"2\" and ignoring \"1\""});
    EXPECT_TRUE(parse({"--port", "1", "-p", "1"}).arguments.notices.empty());
}

TEST(Parser, help_and_version_work_despite_other_errors) {
    EXPECT_TRUE(parse({"--port", "x", "-h"}).arguments.help);
    EXPECT_TRUE(parse({"copy", "--port", "--help"}).arguments.help);
    EXPECT_TRUE(parse({"copy", "--version"}).arguments.version);
    EXPECT_TRUE(parse({"version"}).arguments.version);
    const Parsed about = parse({"help", "key", "new"});
    EXPECT_TRUE(about.arguments.help);
    EXPECT_EQ(about.arguments.command, &PARSED_COMMANDS[2]);
    EXPECT_EQ(parse({"help"}).arguments.command, &PARSED_COMMANDS[0]);
}

}  // namespace
}  // namespace otento::cli
