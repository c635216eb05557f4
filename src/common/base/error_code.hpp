// Stable error codes. Programs branch on a code; the message beside it is for people and may
// change.
#pragma once

#include <string_view>

namespace otento {

/// One entry of the error code reference. Each component defines its codes as constants in a file
/// named error_codes.hpp, from which docs/reference is generated. A released code is never renamed.
struct ErrorCode {
    std::string_view name;     ///< The error code as clients see it, such as "INSUFFICIENT_FUNDS".
    std::string_view meaning;  ///< A sentence that says when this error code is returned.
    std::string_view remedy;   ///< A sentence that tells the user how to resolve the error.

    friend constexpr bool operator==(const ErrorCode& left, const ErrorCode& right) noexcept {
        return left.name == right.name;
    }
};

}  // namespace otento
