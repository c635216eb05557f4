// How many files this process may have open, sockets among them, and who gets how many.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>

namespace otento::backend {

/// What a node has use for: half of it for HTTP connections, a quarter for the key-value store, the
/// rest for members, the raft log and all else.
constexpr uint64_t OPEN_FILES_WANTED = 2048;

/// Raises the limit to what the system permits, and says so in the log where that is too little.
/// Before anything else is opened.
void raise_open_files_limit();

/// Returns why the limit is too low for a node to start, or an empty string.
[[nodiscard]] std::string open_files_problem();

/// HTTP connections that the limit has room for, at most `wanted`.
[[nodiscard]] size_t connections_max(size_t wanted);

}  // namespace otento::backend
