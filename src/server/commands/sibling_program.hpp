// Runs the programs that are installed in the same directory as this one. Rarely used features
// live in those programs, so that a node does not load their code.
#pragma once

#include <span>
#include <string>

namespace otento::commands {

/// Replaces this process with the sibling program `name`. Returns only if that fails, with the
/// error message.
[[nodiscard]] std::string exec_sibling(const char* name, std::span<const std::string> arguments);

/// The result of running a program to completion.
struct ProgramOutput {
    int code = -1;  ///< The exit code; -1 if the program could not start or a signal ended it.
    /// The program's standard output and standard error, combined.
    std::string text{};
};

/// Runs the sibling program `name`, waits for it to exit, and returns its output.
[[nodiscard]] ProgramOutput run_sibling(const char* name, std::span<const std::string> arguments);

}  // namespace otento::commands
