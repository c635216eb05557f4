#include <server/lifecycle/sibling_process.hpp>

#include <fmt/core.h>

#include <fcntl.h>
#include <poll.h>
#include <sys/prctl.h>
#include <sys/wait.h>
#include <unistd.h>

#include <array>
#include <cerrno>
#include <csignal>
#include <cstring>
#include <filesystem>
#include <utility>
#include <vector>

namespace otento::lifecycle {
namespace {

constexpr int SIBLING_POLL_MS = 250;
constexpr int EXIT_CANNOT_RUN = 127;
constexpr size_t OUTPUT_LINE_MAX = 4096;

/// Starts a program with its output on `output`, and returns its process ID or -1. posix_spawn()
/// cannot have the child killed when its parent dies.
pid_t start_child(std::vector<std::string> words, int output) {
    std::vector<char*> argv;
    argv.reserve(words.size() + 1);
    for (std::string& word : words) {
        argv.push_back(word.data());
    }
    argv.push_back(nullptr);
    const pid_t parent = ::getpid();
    const pid_t child = ::fork();
    if (child != 0) {
        return child;
    }
    // Only async-signal-safe functions may be called from here on.
    if (::prctl(PR_SET_PDEATHSIG, SIGKILL) == 0 && ::getppid() == parent &&
        ::dup2(output, STDOUT_FILENO) >= 0 && ::dup2(output, STDERR_FILENO) >= 0) {
        ::close_range(STDERR_FILENO + 1, ~0U, 0);
        ::execv(argv[0], argv.data());
    }
    ::_exit(EXIT_CANNOT_RUN);
}

/// Reads a child's output until it ends or `tick` returns false. Returns the last line.
std::string follow_output(int input, pid_t child,
                          const std::function<bool(const std::string&)>& tick) {
    std::string last;
    std::string line;
    std::array<char, 512> part{};
    while (tick(last)) {
        pollfd ready{.fd = input, .events = POLLIN, .revents = 0};
        if (::poll(&ready, 1, SIBLING_POLL_MS) <= 0) {
            continue;
        }
        const ssize_t size = ::read(input, part.data(), part.size());
        if (size <= 0) {
            return last;
        }
        for (const char c : std::string_view(part.data(), static_cast<size_t>(size))) {
            if (c == '\n') {
                last = std::exchange(line, {});
            } else if (line.size() < OUTPUT_LINE_MAX) {
                line.push_back(c);
            }
        }
    }
    ::kill(child, SIGKILL);
    return "stopped";
}

}  // namespace

std::string sibling_path(const char* name) {
    std::error_code error;
    const std::filesystem::path self = std::filesystem::read_symlink("/proc/self/exe", error);
    return error ? std::string(name) : std::string(self.parent_path() / name);
}

Result<void, std::string> supervise_sibling(const char* name,
                                            std::span<const std::string> arguments,
                                            const std::function<bool(const std::string&)>& tick) {
    std::vector<std::string> words{sibling_path(name)};
    words.insert(words.end(), arguments.begin(), arguments.end());
    std::array<int, 2> ends{};
    if (::pipe2(ends.data(), O_CLOEXEC) != 0) {
        return Err(fmt::format("cannot run {}: {}", words[0], std::strerror(errno)));
    }
    const pid_t child = start_child(words, ends[1]);
    const int start_error = errno;
    ::close(ends[1]);
    const std::string last = child < 0 ? "" : follow_output(ends[0], child, tick);
    ::close(ends[0]);
    if (child < 0) {
        return Err(fmt::format("cannot run {}: {}", words[0], std::strerror(start_error)));
    }
    int status = 0;
    while (::waitpid(child, &status, 0) < 0 && errno == EINTR) {
    }
    if (!WIFEXITED(status)) {
        return Err(fmt::format("{} was ended by signal {}", name, WTERMSIG(status)));
    }
    if (WEXITSTATUS(status) == EXIT_CANNOT_RUN) {
        return Err(fmt::format("cannot run {}: check that it is installed", words[0]));
    }
    return WEXITSTATUS(status) == 0 ? Result<void, std::string>() : Err(last);
}

}  // namespace otento::lifecycle
