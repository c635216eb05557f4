#include <common/aws/credential_process.hpp>

#include <common/base/utc_time.hpp>
#include <common/jsonrpc/json.hpp>
#include <common/jsonrpc/response.hpp>

#include <fmt/core.h>

#include <fcntl.h>
#include <poll.h>
#include <spawn.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <csignal>
#include <cstring>
#include <filesystem>

namespace otento::aws {
namespace {

constexpr size_t PROCESS_OUTPUT_MAX = 64u << 10;
constexpr size_t QUOTED_BYTES_MAX = 300;
constexpr int PROCESS_POLL_MS = 20;

/// A pipe from a child process, and the text that has been read from it.
struct ChildOutput {
    ChildOutput() : open(::pipe2(ends.data(), O_CLOEXEC) == 0) {}
    ChildOutput(const ChildOutput&) = delete;
    ChildOutput& operator=(const ChildOutput&) = delete;
    ~ChildOutput() {
        if (open) {
            ::close(ends[0]);
            ::close(ends[1]);
        }
    }

    /// Reads what is available, until the text exceeds PROCESS_OUTPUT_MAX.
    void read(int wait_ms) {
        std::array<char, 4096> part{};
        pollfd ready{.fd = ends[0], .events = POLLIN, .revents = 0};
        while (text.size() <= PROCESS_OUTPUT_MAX && ::poll(&ready, 1, wait_ms) > 0) {
            const ssize_t size = ::read(ends[0], part.data(), part.size());
            if (size <= 0) {
                return;
            }
            text.append(part.data(), static_cast<size_t>(size));
            wait_ms = 0;
        }
    }

    std::array<int, 2> ends{};
    const bool open;
    std::string text;
};

Result<pid_t, std::string> spawn_with_output(std::vector<std::string> words, const ChildOutput& out,
                                             const ChildOutput& errors) {
    if (!out.open || !errors.open) {
        return Err(std::string("cannot create a pipe"));
    }
    std::vector<char*> argv;
    argv.reserve(words.size() + 1);
    for (std::string& word : words) {
        argv.push_back(word.data());
    }
    argv.push_back(nullptr);
    posix_spawn_file_actions_t actions;
    ::posix_spawn_file_actions_init(&actions);
    ::posix_spawn_file_actions_addopen(&actions, STDIN_FILENO, "/dev/null", O_RDONLY, 0);
    ::posix_spawn_file_actions_adddup2(&actions, out.ends[1], STDOUT_FILENO);
    ::posix_spawn_file_actions_adddup2(&actions, errors.ends[1], STDERR_FILENO);
    ::posix_spawn_file_actions_addclosefrom_np(&actions, STDERR_FILENO + 1);
    pid_t child = 0;
    const int error = ::posix_spawn(&child, argv[0], &actions, nullptr, argv.data(), environ);
    ::posix_spawn_file_actions_destroy(&actions);
    if (error != 0) {
        return Err(fmt::format("it cannot be started: {}", std::strerror(error)));
    }
    return child;
}

/// Returns the start of a program's error output as one line.
std::string quote_errors(std::string text) {
    text.resize(std::min(text.size(), QUOTED_BYTES_MAX));
    std::ranges::replace_if(text, [](unsigned char c) { return c < ' '; }, ' ');
    text.erase(text.find_last_not_of(' ') + 1);
    return text.erase(0, text.find_first_not_of(' '));
}

Result<Credentials, std::string> read_process_credentials(std::string output) {
    const auto document = jsonrpc::parse(std::move(output));
    if (!document || jsonrpc::number_of<uint32_t>(document->root(), "Version") != 1) {
        return Err(std::string("it did not print a JSON object with \"Version\": 1"));
    }
    const auto text = [&document](const char* name) {
        return std::string(jsonrpc::text_of(document->root(), name));
    };
    Credentials out{.access_key_id = text("AccessKeyId"),
                    .secret_access_key = text("SecretAccessKey"),
                    .session_token = text("SessionToken")};
    if (out.access_key_id.empty() || out.secret_access_key.empty()) {
        return Err(std::string("its output lacks AccessKeyId or SecretAccessKey"));
    }
    if (const std::string expiration = text("Expiration"); !expiration.empty()) {
        const auto end = parse_utc_time(expiration);
        if (!end) {
            return Err(std::string("the Expiration in its output is not an ISO 8601 time"));
        }
        out.expires_s = *end / NS_PER_SECOND;
    }
    return out;
}

}  // namespace

Result<Credentials, std::string> run_credential_process(std::vector<std::string> words,
                                                        const Clock& clock,
                                                        std::chrono::milliseconds timeout) {
    ChildOutput out;
    ChildOutput errors;
    TRY(const pid_t child, spawn_with_output(std::move(words), out, errors));
    const uint64_t deadline_ns =
        clock.monotonic_ns() + static_cast<uint64_t>(std::chrono::nanoseconds(timeout).count());
    int status = 0;
    // The exit ends the loop, because a process that the program has started may keep the pipes.
    for (bool running = true; running;) {
        running = ::waitpid(child, &status, WNOHANG) == 0;
        out.read(running ? PROCESS_POLL_MS : 0);
        errors.read(0);
        const bool too_much = std::max(out.text.size(), errors.text.size()) > PROCESS_OUTPUT_MAX;
        if (running && (too_much || clock.monotonic_ns() >= deadline_ns)) {
            ::kill(child, SIGKILL);
            while (::waitpid(child, &status, 0) < 0 && errno == EINTR) {
            }
            return Err(too_much ? fmt::format("it printed more than {} bytes", PROCESS_OUTPUT_MAX)
                                : fmt::format("it did not finish within {} ms", timeout.count()));
        }
    }
    if (!WIFEXITED(status)) {
        return Err(fmt::format("it was ended by signal {}", WTERMSIG(status)));
    }
    if (WEXITSTATUS(status) != 0) {
        return Err(fmt::format("it exited with code {}: {}", WEXITSTATUS(status),
                               quote_errors(std::move(errors.text))));
    }
    return read_process_credentials(std::move(out.text));
}

std::optional<std::string> find_program(const Environment& environment, std::string_view name) {
    const std::string directories = environment("PATH").value_or("");
    for (size_t begin = 0; begin < directories.size();) {
        const size_t end = std::min(directories.find(':', begin), directories.size());
        std::string path = fmt::format("{}/{}", directories.substr(begin, end - begin), name);
        std::error_code ignored;
        if (directories[begin] == '/' && std::filesystem::is_regular_file(path, ignored) &&
            ::access(path.c_str(), X_OK) == 0) {
            return path;
        }
        begin = end + 1;
    }
    return std::nullopt;
}

}  // namespace otento::aws
