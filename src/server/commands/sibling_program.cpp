#include <server/commands/sibling_program.hpp>

#include <server/lifecycle/sibling_process.hpp>

#include <fmt/core.h>

#include <fcntl.h>
#include <spawn.h>
#include <sys/wait.h>
#include <unistd.h>

#include <array>
#include <cerrno>
#include <cstring>
#include <vector>

namespace otento::commands {
namespace {

/// Returns a null-terminated argv array that points into `words`.
std::vector<char*> pointers_to(std::vector<std::string>& words) {
    std::vector<char*> out;
    for (std::string& word : words) {
        out.push_back(word.data());
    }
    out.push_back(nullptr);
    return out;
}

std::vector<std::string> with_program(const std::string& program,
                                      std::span<const std::string> arguments) {
    std::vector<std::string> out{program};
    out.insert(out.end(), arguments.begin(), arguments.end());
    return out;
}

}  // namespace

std::string exec_sibling(const char* name, std::span<const std::string> arguments) {
    const std::string program = lifecycle::sibling_path(name);
    auto words = with_program(program, arguments);
    execvp(program.c_str(), pointers_to(words).data());
    return fmt::format("cannot run {}: {}", program, std::strerror(errno));
}

ProgramOutput run_sibling(const char* name, std::span<const std::string> arguments) {
    const std::string program = lifecycle::sibling_path(name);
    std::array<int, 2> ends{};
    if (::pipe2(ends.data(), O_CLOEXEC) != 0) {
        return {.text = std::strerror(errno)};
    }
    posix_spawn_file_actions_t files;
    posix_spawn_file_actions_init(&files);
    posix_spawn_file_actions_adddup2(&files, ends[1], STDOUT_FILENO);
    posix_spawn_file_actions_adddup2(&files, ends[1], STDERR_FILENO);
    auto words = with_program(program, arguments);
    pid_t pid = 0;
    const int failed =
        posix_spawnp(&pid, program.c_str(), &files, nullptr, pointers_to(words).data(), environ);
    posix_spawn_file_actions_destroy(&files);
    ::close(ends[1]);
    ProgramOutput out{.text =
                          failed == 0 ? "" : fmt::format("{}: {}", program, std::strerror(failed))};
    std::array<char, 512> part{};
    for (ssize_t size = 1; failed == 0 && size != 0;) {
        size = ::read(ends[0], part.data(), part.size());
        if (size < 0 && errno != EINTR) {
            break;
        }
        out.text.append(part.data(), static_cast<size_t>(std::max<ssize_t>(size, 0)));
    }
    ::close(ends[0]);
    int status = 0;
    while (failed == 0 && waitpid(pid, &status, 0) < 0 && errno == EINTR) {
    }
    out.code = failed == 0 && WIFEXITED(status) ? WEXITSTATUS(status) : -1;
    return out;
}

}  // namespace otento::commands
