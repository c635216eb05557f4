// Reads and raises the process's limit on open file descriptors, which includes sockets.
#pragma once

#include <cstdint>
#include <optional>

namespace otento {

/// Returns how many files the process may have open, or nothing if the system does not report it.
[[nodiscard]] std::optional<uint64_t> file_limit() noexcept;

/// Raises the soft limit on open files to the hard limit. The limit stays as it is if that fails.
void raise_file_limit() noexcept;

}  // namespace otento
