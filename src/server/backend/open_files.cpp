#include <server/backend/open_files.hpp>

#include <common/base/file_limit.hpp>
#include <common/base/logger.hpp>

#include <fmt/core.h>

#include <algorithm>

namespace otento::backend {
namespace {

uint64_t limit() {
    return file_limit().value_or(OPEN_FILES_WANTED);
}

}  // namespace

void raise_open_files_limit() {
    raise_file_limit();
    if (const uint64_t files = limit(); files < OPEN_FILES_WANTED) {
        logger::warn(
            "start",
            "this process may open only {} files instead of the recommended {}, so it accepts at "
            "most {} HTTP connections at a time. Raise the hard limit (ulimit -Hn, LimitNOFILE)",
            files, OPEN_FILES_WANTED, connections_max(OPEN_FILES_WANTED / 2));
    }
}

std::string open_files_problem() {
    constexpr uint64_t OPEN_FILES_MIN = 64;  // An idle node with all its listeners uses about 45.
    const uint64_t files = limit();
    return files >= OPEN_FILES_MIN
               ? std::string()
               : fmt::format(
                     "this process may open only {} files, and a node needs at least {}. "
                     "Raise the limit to {} (ulimit -n, LimitNOFILE or prlimit)",
                     files, OPEN_FILES_MIN, OPEN_FILES_WANTED);
}

size_t connections_max(size_t wanted) {
    return std::min<uint64_t>(wanted, std::max<uint64_t>(1, limit() / 2));
}

}  // namespace otento::backend
