// Starts and tracks processes that may outlive their parent, so that a fleet's host process can
// restart while the nodes keep running.
#pragma once

#include <common/base/result.hpp>

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace otento::machine {

struct Process {
    int32_t pid = 0;  ///< Process ID. 0 means no process.
    /// Start time in clock ticks since boot. It distinguishes processes that reuse a PID.
    uint64_t start_ticks = 0;
    friend bool operator==(const Process&, const Process&) = default;
};

[[nodiscard]] Process this_process();
/// Returns the identity (PID and start time) of the process that currently has this PID.
[[nodiscard]] Process process_now(int32_t pid);

/// Starts a program in a new session, and appends its output to the file `log`.
[[nodiscard]] Result<Process, std::string> start(const std::vector<std::string>& arguments,
                                                 const std::string& log);
/// Starts a child that shares this process's session, standard output and standard error.
[[nodiscard]] Result<Process, std::string> start_attached(
    const std::vector<std::string>& arguments);
/// Returns a child's exit code, or 128 plus the number of the signal that killed it. Returns
/// nothing if the child is still running, unless `wait` is true, which blocks until it exits.
[[nodiscard]] std::optional<int> exit_code(const Process& process, bool wait = false);
/// Runs a program and waits for it to exit. If it fails, the error is the last line that it
/// printed.
[[nodiscard]] Result<void, std::string> run(const std::vector<std::string>& arguments);
/// Runs a program that should exit at once, and returns its output. Kills it after ten seconds.
[[nodiscard]] Result<std::string, std::string> output_of(const std::vector<std::string>& arguments);
/// Returns a status of waitpid() in words, such as "exited with code 70".
[[nodiscard]] std::string describe_exit(int status);
/// Runs the program at `path` with --version, and returns an error if that fails.
[[nodiscard]] Result<void, std::string> check_program(const std::string& path);

/// Returns the last non-empty line of a log file, which usually explains why a program exited.
[[nodiscard]] std::string last_line(const std::string& path);

[[nodiscard]] bool runs(const Process& process);
/// Sends `signal` to the process. Does nothing if the process has exited.
void send_signal(const Process& process, int signal);
/// Reaps all exited children without blocking, and discards their exit statuses.
void reap();

}  // namespace otento::machine
