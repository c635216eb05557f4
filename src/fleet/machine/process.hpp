// Processes that outlive whoever started them: a fleet's host may end and begin again beside its
// nodes.
#pragma once

#include <common/base/result.hpp>

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace otento::machine {

struct Process {
    int32_t pid = 0;  ///< 0: none.
    uint64_t start_ticks =
        0;  ///< As the kernel counts: another one may have the same number later.
    friend bool operator==(const Process&, const Process&) = default;
};

[[nodiscard]] Process this_process();
/// Whoever has that number now.
[[nodiscard]] Process process_now(int32_t pid);

/// Starts a program in a session of its own. What it prints is appended to the file `log`.
[[nodiscard]] Result<Process, std::string> start(const std::vector<std::string>& arguments,
                                                 const std::string& log);
/// Starts a program as a part of this one: in its session, and printing where it prints.
[[nodiscard]] Result<Process, std::string> start_attached(
    const std::vector<std::string>& arguments);
/// Of a child: its exit code, or 128 and the signal that ended it; empty while it runs.
[[nodiscard]] std::optional<int> exit_code(const Process& process, bool wait = false);
/// Runs a program to its end; the error is the last line that it printed.
[[nodiscard]] Result<void, std::string> run(const std::vector<std::string>& arguments);
/// Runs a program that should exit at once, and returns its output. Kills it after ten seconds.
[[nodiscard]] Result<std::string, std::string> output_of(const std::vector<std::string>& arguments);
/// Returns a status of waitpid() in words, such as "exited with code 70".
[[nodiscard]] std::string describe_exit(int status);
/// Refuses a program that cannot even say its version.
[[nodiscard]] Result<void, std::string> check_program(const std::string& path);

/// Of a log: why a program ended, mostly.
[[nodiscard]] std::string last_line(const std::string& path);

[[nodiscard]] bool runs(const Process& process);
/// Nothing, if it has ended.
void send_signal(const Process& process, int signal);
/// Children that have ended are told about once; call it now and then.
void reap();

}  // namespace otento::machine
