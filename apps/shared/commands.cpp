// Error output and logging setup that all subcommands share.
#include <apps/shared/commands.hpp>

#include <common/base/logger.hpp>
#include <common/base/printable.hpp>
#include <common/cli/help.hpp>

#include <fmt/core.h>

#include <cstdio>

namespace otento::apps {
namespace {

logger::Level to_level(config::LogLevel level) {
    switch (level) {
        case config::LogLevel::error:
            return logger::Level::error;
        case config::LogLevel::warn:
            return logger::Level::warn;
        case config::LogLevel::info:
            return logger::Level::info;
        case config::LogLevel::debug:
            return logger::Level::debug;
        case config::LogLevel::trace:
            return logger::Level::trace;
    }
    return logger::Level::info;
}

}  // namespace

int fail(std::string_view message) {
    logger::flush();
    fmt::print(stderr, "error: {}\n", printable(message));
    return 1;
}

int misused(std::string_view message, const cli::Command* command) {
    fail(command == nullptr
             ? std::string(message)
             : fmt::format("{}; usage: {}", message, cli::usage(config::program(), *command)));
    return 2;
}

void print_json(std::string_view json) {
    // The JSON writer escapes only characters below U+0020, so escape the other control characters
    // here.
    fmt::print("{}\n", printable_lines(json));
    std::fflush(stdout);
}

void print_report(const config::CommandLine& line, std::string_view text, std::string_view json) {
    if (line.tool.json) {
        print_json(json);
    } else {
        fmt::print("{}", text);
    }
}

bool prepare_log(const config::CommandLine& line) {
    logger::set_level(to_level(config::log_level(line.options.verbosity)));
    if (!line.options.log_file.empty() && !logger::add_file(line.options.log_file)) {
        fail(fmt::format(
            "cannot open the log file {}: check that its directory exists and is writable",
            line.options.log_file));
        return false;
    }
    for (const std::string& notice : line.notices) {
        logger::warn("config", "{}", notice);
    }
    return true;
}

}  // namespace otento::apps
