// Manages the process's limit on open file descriptors, which includes sockets.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>

namespace otento::backend {

/// The number of file descriptors that a node can use: half for HTTP connections, a quarter for the
/// key-value store, and the rest for peers, the Raft log and other files.
constexpr uint64_t OPEN_FILES_WANTED = 2048;

/// Raises the soft limit on open files to the hard limit, and logs a warning if that is below
/// OPEN_FILES_WANTED. Call it before opening any file.
void raise_open_files_limit();

/// Returns an error message if the process's limit on open files is too low for a node to start, or
/// else an empty string.
[[nodiscard]] std::string open_files_problem();

/// Returns how many HTTP connections the limit on open files allows, up to `wanted`.
[[nodiscard]] size_t connections_max(size_t wanted);

}  // namespace otento::backend
