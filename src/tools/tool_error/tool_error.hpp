// The error type of the command-line tools: a stable code for scripts and a message for people.
#pragma once

#include <common/base/error_code.hpp>
#include <common/base/result.hpp>

#include <string>
#include <type_traits>
#include <utility>

namespace otento {

/// Why a step of a command failed.
struct ToolError {
    ErrorCode code;
    std::string text;        ///< Message for the operator: what failed, why, and what to do.
    bool temporary = false;  ///< Whether the same operation may succeed when it is retried.
};

template <typename T>
using ToolResult = Result<T, ToolError>;

/// Returns a permanent error that converts to any ToolResult.
[[nodiscard]] Err<ToolError> tool_failure(const ErrorCode& code, std::string text);

/// Returns the error as the tools print it: the message, followed by the code in square brackets.
[[nodiscard]] std::string text_with_code(const ToolError& error);

/// Converts a result whose error is only a message into a ToolResult with the given code.
template <typename T>
[[nodiscard]] ToolResult<T> with_code(const ErrorCode& code, Result<T, std::string> result) {
    if (!result) {
        return tool_failure(code, std::move(result).error());
    }
    if constexpr (std::is_void_v<T>) {
        return {};
    } else {
        return *std::move(result);
    }
}

}  // namespace otento
