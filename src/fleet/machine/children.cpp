#include <fleet/machine/children.hpp>

#include <common/base/printable.hpp>

#include <sys/wait.h>

#include <algorithm>
#include <deque>
#include <filesystem>
#include <fstream>

namespace otento::machine {

LogRange log_from_now(const std::string& path) {
    std::error_code error;
    const uint64_t size = std::filesystem::file_size(path, error);
    return {.path = path, .offset = error ? 0 : size};
}

std::string describe_log(const LogRange& log, size_t count) {
    constexpr uint64_t TAIL_BYTES_MAX = 2'000;
    const uint64_t size = log_from_now(log.path).offset;
    const uint64_t begin = log.offset > size ? 0 : log.offset;  // Log rotation shortens the file.
    std::ifstream file(log.path, std::ios::binary);
    file.seekg(static_cast<std::streamoff>(std::max(begin, size - std::min(size, TAIL_BYTES_MAX))));
    std::deque<std::string> lines;
    for (std::string line; std::getline(file, line);) {
        if (!line.empty()) {
            lines.push_back(printable(line));
        }
        if (lines.size() > count) {
            lines.pop_front();
        }
    }
    std::string out;
    for (const std::string& line : lines) {
        out += (out.empty() ? "" : " | ") + line;
    }
    return out.empty() ? "it logged nothing" : "its log ends with: " + out;
}

void Children::add(const Process& process, std::string name, LogRange log) {
    children_[process.pid] = {.name = std::move(name), .log = std::move(log)};
}

bool Children::contains(std::string_view name) const {
    return std::ranges::any_of(children_,
                               [name](const auto& one) { return one.second.name == name; });
}

std::vector<Children::Exit> Children::collect() {
    std::vector<Exit> out;
    int status = 0;
    for (pid_t pid = 0; (pid = waitpid(-1, &status, WNOHANG)) > 0;) {
        if (const auto child = children_.extract(pid)) {
            out.push_back(
                {.name = child.mapped().name,
                 .cause = describe_exit(status) + "; " + describe_log(child.mapped().log)});
        }
    }
    return out;
}

}  // namespace otento::machine
