// The end of every program: a command whose output was lost must not report success.
#pragma once

#include <cerrno>
#include <cstdio>
#include <cstring>
#include <string>
#include <system_error>
#include <vector>

namespace otento::apps {

/// Calls `run` with the program's arguments and returns its exit code. Returns 1 instead of 0, and
/// reports the cause, if the standard output could not be written completely.
template <typename Run>
int run_main(int argc, char** argv, Run run) {
    int code = 0;
    try {
        code = run(std::vector<std::string>(argv + 1, argv + argc));
    } catch (const std::system_error&) {  // fmt::print throws when a write fails.
        if (std::ferror(stdout) == 0) {
            throw;
        }
    }
    const bool flushed = std::fflush(stdout) == 0;
    if (flushed && std::ferror(stdout) == 0) {
        return code;
    }
    std::fprintf(stderr, "error: cannot write to the standard output: %s\n",
                 flushed ? "the disk is full, or the reader has gone" : std::strerror(errno));
    return code == 0 ? 1 : code;
}

}  // namespace otento::apps
