#include <tools/tool_error/tool_error.hpp>

#include <fmt/core.h>

namespace otento {

Err<ToolError> tool_failure(const ErrorCode& code, std::string text) {
    return Err(ToolError{.code = code, .text = std::move(text)});
}

std::string text_with_code(const ToolError& error) {
    return fmt::format("{} [{}]", error.text, error.code.name);
}

}  // namespace otento
