// The error type of the steps that start a node.
#pragma once

#include <common/base/result.hpp>
#include <server/datadir/error_codes.hpp>

#include <string>
#include <utility>

namespace otento::datadir {

/// Why a node cannot start: a stable code from error_codes.hpp, and a message for the operator.
struct StartError {
    /// Creates an error with the code START_FAILED. This lets TRY propagate a plain message.
    explicit StartError(std::string message) : text(std::move(message)) {}
    StartError(const ErrorCode& category, std::string message)
        : code(category), text(std::move(message)) {}

    ErrorCode code = START_FAILED;
    std::string text;
};

/// Returns the message followed by the code in square brackets.
[[nodiscard]] inline std::string to_string(const StartError& error) {
    return error.text + " [" + std::string(error.code.name) + "]";
}

/// Returns a failed result with the given code and message.
[[nodiscard]] inline Err<StartError> start_error(const ErrorCode& code, std::string text) {
    return Err(StartError(code, std::move(text)));
}

/// Returns `result` unchanged, except that its error message, if any, gets the given code.
template <typename T>
[[nodiscard]] Result<T, StartError> with_code(const ErrorCode& code,
                                              Result<T, std::string> result) {
    if (!result) {
        return start_error(code, std::move(result).error());
    }
    if constexpr (std::is_void_v<T>) {
        return {};
    } else {
        return *std::move(result);
    }
}

}  // namespace otento::datadir
