// The error type for a file, field or flag that an operator supplied.
#pragma once

#include <string>

namespace otento::text {

/// A message that names the file, field or flag at fault. Callers only print it.
struct Error {
    std::string message;
};

[[nodiscard]] inline const std::string& to_string(const Error& error) noexcept {
    return error.message;
}

}  // namespace otento::text
