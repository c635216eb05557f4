#include <common/cli/read_arguments.hpp>

#include <common/cli/version.hpp>

#include <gtest/gtest.h>

namespace otento::cli {
namespace {

struct Outcome {
    std::optional<int> code;
    std::string out;
    std::string errors;
    uint64_t count = 3;
};

Outcome run(std::vector<std::string> words) {
    Outcome outcome;
    const Command about{.arguments = "[COUNT]", .summary = "Counts."};
    const Flag flags[] = {{{"COUNT"}, {ValueKind::number, outcome.count}, "How far"}};
    words.insert(words.begin(), "/bin/counter");
    std::vector<char*> given;
    for (std::string& word : words) {
        given.push_back(word.data());
    }
    ::testing::internal::CaptureStdout();
    ::testing::internal::CaptureStderr();
    outcome.code = read_arguments("counter", about, flags, given);
    outcome.out = ::testing::internal::GetCapturedStdout();
    outcome.errors = ::testing::internal::GetCapturedStderr();
    return outcome;
}

TEST(ReadArguments, stores_the_arguments_and_lets_the_program_run) {
    const Outcome outcome = run({"5"});
    EXPECT_EQ(outcome.code, std::nullopt);
    EXPECT_EQ(outcome.count, 5u);
    EXPECT_EQ(run({}).count, 3u);
}

TEST(ReadArguments, handles_help_version_and_usage_errors) {
    const Outcome help = run({"--help"});
    EXPECT_EQ(help.code, 0);
    EXPECT_EQ(help.out, R"(usage: counter [COUNT]

Counts.

Arguments
  COUNT                         How far (default: 3)
)");
    EXPECT_EQ(run({"--version"}).code, 0);
    EXPECT_EQ(run({"--version"}).out, version_text());
    const Outcome mistake = run({"x"});
    EXPECT_EQ(mistake.code, 2);
    EXPECT_EQ(mistake.errors,
              "error: invalid value \"x\" for COUNT: must be a number from 0 to "
              "18446744073709551615\n");
}

}  // namespace
}  // namespace otento::cli
