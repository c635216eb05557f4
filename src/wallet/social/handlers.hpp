// The routes of this module, and what their handlers share.
#pragma once

#include <wallet/api/responses.hpp>
#include <wallet/social/posts.hpp>

namespace otento::social {

using api::Access;
using api::Output;
using api::Request;

// Each of these functions adds the routes of one *_handlers.cpp file.
void add_post_routes(api::Routes& routes);
void add_moderation_routes(api::Routes& routes);
void add_statistics_routes(api::Routes& routes);

inline constexpr std::string_view POST_INDEX_JOB = "post index";
inline constexpr std::string_view SUPPLY_JOB = "circulation";
inline constexpr std::string_view POST_FIELD =
    "The post's ID, or the transaction hash of one of its bonuses";

struct PostName : api::Input {
    std::string post = required("post", POST_FIELD);
};
struct PageFields : api::Input {
    PageRequest page{.after = page_cursor(), .limit = page_size()};
};

/// Waits until the post index has recent changes to users and reversals. Call it before reading
/// posts or totals.
[[nodiscard]] Outcome<void> catch_up(const Request& request);

void describe(Output& out, const Post& post);

/// The response to an action that has no result.
[[nodiscard]] inline api::Progress done() {
    return {.failure = Message()};
}

}  // namespace otento::social
