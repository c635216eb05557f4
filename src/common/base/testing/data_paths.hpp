// Locations of the files that unit tests read. Every test program links the definitions in
// tests/unit/data_paths.cpp.
#pragma once

#include <string>
#include <string_view>

namespace otento {

/// Returns the path of a file or folder in the repository's `tests/data`.
[[nodiscard]] std::string test_data_path(std::string_view name);

/// Returns the path of a file or folder among the public test vectors
/// (docs/internals/test-vectors.md). The vectors are optional, so a test must skip itself if the
/// path does not exist.
[[nodiscard]] std::string public_vectors_path(std::string_view name);

}  // namespace otento
