// The stable error codes of profiles. SCIM responses use the error types of RFC 7644 instead.
#pragma once

#include <common/base/error_code.hpp>

namespace otento::directory {

inline constexpr ErrorCode PROFILE_MANAGED{
    "PROFILE_MANAGED", "The user may not change this field of their profile.",
    "Ask an administrator to change it in the wallet or in the company's directory."};

}  // namespace otento::directory
