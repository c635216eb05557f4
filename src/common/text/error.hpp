// The error type for a file, field or flag that an operator supplied.
#pragma once

#include <string>

namespace otento::text {

/// An error in a file, field or flag that an operator supplied. Its message names the faulty input
/// and is meant only for printing.
struct Error {
    std::string message;
};

[[nodiscard]] inline const std::string& to_string(const Error& error) noexcept {
    return error.message;
}

}  // namespace otento::text
