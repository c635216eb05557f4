// The errors of SCIM requests (RFC 7644, 3.12).
#pragma once

#include <wallet/messages/error.hpp>
#include <wallet/sql/database.hpp>

namespace otento::directory {

// The values of `scimType`.
inline constexpr std::string_view INVALID_FILTER = "invalidFilter";
inline constexpr std::string_view INVALID_PATH = "invalidPath";
inline constexpr std::string_view INVALID_SYNTAX = "invalidSyntax";
inline constexpr std::string_view INVALID_VALUE = "invalidValue";
inline constexpr std::string_view MUTABILITY = "mutability";
inline constexpr std::string_view NO_TARGET = "noTarget";
inline constexpr std::string_view UNIQUENESS = "uniqueness";

struct ScimError {
    unsigned status = 0;
    std::string_view type{};  ///< One of the constants above, or empty.
    std::string detail{};

    ScimError(unsigned http_status, std::string text)
        : status(http_status), detail(std::move(text)) {}
    ScimError(std::string_view scim_type, std::string text)
        : status(scim_type == UNIQUENESS ? 409 : 400), type(scim_type), detail(std::move(text)) {}
    // These conversions are implicit, so that TRY can propagate the errors of other modules.
    ScimError(Error error);
    ScimError(sql::Failure failure) : ScimError(Error(std::move(failure))) {}
};

template <typename T>
using ScimResult = Result<T, ScimError>;

}  // namespace otento::directory
