#include <fleet/machine/process.hpp>

#include <fmt/format.h>

#include <fcntl.h>
#include <spawn.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <chrono>
#include <csignal>
#include <cstring>
#include <fstream>
#include <iterator>
#include <sstream>
#include <thread>

extern "C" char** environ;

namespace otento::machine {
namespace {

constexpr std::chrono::seconds QUERY_TIMEOUT{10};

/// Returns the process's start time in clock ticks since boot. Returns nothing if the process has
/// exited, even if it has not been reaped yet.
std::optional<uint64_t> start_ticks_of(int32_t pid) {
    std::ifstream file(fmt::format("/proc/{}/stat", pid));
    std::string line;
    std::getline(file, line);
    // The name in parentheses may contain any character (proc(5)). The state is field 3, and the
    // start time is field 22.
    const size_t name_end = line.rfind(')');
    if (pid <= 0 || name_end == std::string::npos) {
        return std::nullopt;
    }
    std::istringstream fields(line.substr(name_end + 1));
    std::string state;
    fields >> state;
    constexpr int BETWEEN = 18;
    std::string skipped;
    for (int i = 0; i < BETWEEN; ++i) {
        fields >> skipped;
    }
    uint64_t start_ticks = 0;
    fields >> start_ticks;
    return state == "Z" || state == "X" || !fields ? std::nullopt : std::optional(start_ticks);
}

/// Starts a program and returns its PID. It runs in a new session and writes its output to `log`.
/// If `log` is empty, it shares this process's session and output instead.
Result<int32_t, std::string> spawn(const std::vector<std::string>& arguments,
                                   const std::string& log, int log_flags) {
    posix_spawn_file_actions_t files;
    posix_spawn_file_actions_init(&files);
    posix_spawn_file_actions_addopen(&files, STDIN_FILENO, "/dev/null", O_RDONLY, 0);
    if (!log.empty()) {
        posix_spawn_file_actions_addopen(&files, STDOUT_FILENO, log.c_str(),
                                         O_WRONLY | O_CREAT | log_flags, 0644);
        posix_spawn_file_actions_adddup2(&files, STDOUT_FILENO, STDERR_FILENO);
    }
    // Close this process's sockets in the child, or they would stay open as long as it runs.
    posix_spawn_file_actions_addclosefrom_np(&files, STDERR_FILENO + 1);
    posix_spawnattr_t attributes;
    posix_spawnattr_init(&attributes);
    posix_spawnattr_setflags(&attributes, log.empty() ? 0 : POSIX_SPAWN_SETSID);
    std::vector<char*> argv;
    for (const std::string& word : arguments) {
        // posix_spawnp does not modify the strings.
        argv.push_back(const_cast<char*>(word.c_str()));
    }
    argv.push_back(nullptr);
    pid_t pid = 0;
    const int error = posix_spawnp(&pid, argv[0], &files, &attributes, argv.data(), environ);
    posix_spawn_file_actions_destroy(&files);
    posix_spawnattr_destroy(&attributes);
    if (error != 0) {
        return Err(fmt::format("{} cannot be started: {}", arguments[0], std::strerror(error)));
    }
    return pid;
}

/// Waits for a child to exit and returns its wait status. If the deadline passes first, kills the
/// child and returns nothing.
std::optional<int> wait_for_exit(int32_t pid, std::chrono::steady_clock::time_point deadline) {
    int status = 0;
    while (waitpid(pid, &status, WNOHANG) == 0) {
        if (std::chrono::steady_clock::now() >= deadline) {
            ::kill(-pid, SIGKILL);  // The child leads its own process group.
            waitpid(pid, nullptr, 0);
            return std::nullopt;
        }
        std::this_thread::sleep_for(std::chrono::milliseconds(2));
    }
    return status;
}

/// Runs a program and returns its output, or kills it at `deadline`. If the program fails, the
/// error is the last line that it printed.
Result<std::string, std::string> run_until(const std::vector<std::string>& arguments,
                                           std::chrono::steady_clock::time_point deadline) {
    char log[] = "/tmp/otento-fleet-XXXXXX";
    const int file = mkstemp(log);
    if (file < 0) {
        return Err(fmt::format("cannot create a temporary file in /tmp: {}", std::strerror(errno)));
    }
    ::close(file);
    const auto pid = spawn(arguments, log, O_TRUNC);
    const std::optional<int> status = pid ? wait_for_exit(*pid, deadline) : std::nullopt;
    const std::string last = last_line(log);
    std::stringstream output;
    output << std::ifstream(log).rdbuf();
    ::unlink(log);
    if (!pid) {
        return Err(pid.error());
    }
    if (!status) {
        return Err(arguments[0] + " did not exit in time");
    }
    if (*status != 0) {
        return Err(last.empty() ? arguments[0] + " " + describe_exit(*status) : last);
    }
    return output.str();
}

}  // namespace

Process process_now(int32_t pid) {
    return {.pid = pid, .start_ticks = start_ticks_of(pid).value_or(0)};
}

Process this_process() {
    return process_now(::getpid());
}

Result<Process, std::string> start(const std::vector<std::string>& arguments,
                                   const std::string& log) {
    TRY(const int32_t pid, spawn(arguments, log, O_APPEND));
    return process_now(pid);
}

Result<Process, std::string> start_attached(const std::vector<std::string>& arguments) {
    TRY(const int32_t pid, spawn(arguments, {}, 0));
    return process_now(pid);
}

std::optional<int> exit_code(const Process& process, bool wait) {
    int status = 0;
    pid_t ended = 0;
    do {
        ended = waitpid(process.pid, &status, wait ? 0 : WNOHANG);
    } while (ended < 0 && errno == EINTR);
    if (ended == 0) {
        return std::nullopt;
    }
    return WIFSIGNALED(status) ? 128 + WTERMSIG(status) : WEXITSTATUS(status);
}

Result<void, std::string> run(const std::vector<std::string>& arguments) {
    TRY_VOID(run_until(arguments, std::chrono::steady_clock::time_point::max()));
    return {};
}

Result<std::string, std::string> output_of(const std::vector<std::string>& arguments) {
    return run_until(arguments, std::chrono::steady_clock::now() + QUERY_TIMEOUT);
}

std::string describe_exit(int status) {
    if (!WIFSIGNALED(status)) {
        return fmt::format("exited with code {}", WEXITSTATUS(status));
    }
    const char* const name = sigabbrev_np(WTERMSIG(status));
    return fmt::format("was killed by signal {} (SIG{})", WTERMSIG(status),
                       name == nullptr ? "RT" : name);
}

Result<void, std::string> check_program(const std::string& path) {
    if (const auto ran = output_of({path, "--version"}); !ran) {
        return Err(fmt::format("'{} --version' fails, so the upgrade was not started: {}", path,
                               ran.error()));
    }
    return {};
}

std::string last_line(const std::string& path) {
    constexpr std::streamoff ENOUGH = 4'000;
    std::ifstream file(path, std::ios::ate | std::ios::binary);
    const std::streamoff size = file ? std::streamoff{file.tellg()} : 0;
    file.seekg(std::max(std::streamoff{0}, size - ENOUGH));
    std::string last;
    for (std::string line; std::getline(file, line);) {
        last = line.empty() ? last : line;
    }
    return last;
}

bool runs(const Process& process) {
    return process.pid != 0 && start_ticks_of(process.pid) == process.start_ticks;
}

void send_signal(const Process& process, int signal) {
    if (runs(process)) {
        ::kill(process.pid, signal);
    }
}

void reap() {
    while (waitpid(-1, nullptr, WNOHANG) > 0) {
    }
}

}  // namespace otento::machine
