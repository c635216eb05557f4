// The stable error codes of posts and moderation. feature.cpp gives each an HTTP status.
#pragma once

#include <common/base/error_code.hpp>

namespace otento::social {

inline constexpr ErrorCode POST_NOT_FOUND{
    "POST_NOT_FOUND", "No post has this ID, or an administrator has hidden the post.",
    "Use the ID of a post from /api/posts, or the transaction hash of one of its bonuses."};
inline constexpr ErrorCode REPORT_NOT_FOUND{"REPORT_NOT_FOUND", "No user has reported the post.",
                                            "Choose a post from /api/admin/reports."};

}  // namespace otento::social
