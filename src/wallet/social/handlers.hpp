// The routes of this module, and the helpers that their handlers share.
#pragma once

#include <wallet/api/routes.hpp>
#include <wallet/social/posts.hpp>

namespace otento::social {

// Each of these functions appends the routes of one *_handlers.cpp file.
void add_post_routes(std::vector<api::Route>& out);
void add_moderation_routes(std::vector<api::Route>& out);
void add_statistics_routes(std::vector<api::Route>& out);

inline constexpr api::Field POST_FIELD{
    "post", "The post's ID, or the transaction hash of one of its bonuses"};
inline constexpr api::Field AFTER_FIELD{"after", "The value of 'next' from the previous page",
                                        false};
inline constexpr api::Field LIMIT_FIELD{"limit", "The size of the page: 20 by default, at most 100",
                                        false};

/// Returns the page that the fields `after` and `limit` select.
[[nodiscard]] Outcome<PageRequest> requested_page(const api::Request& request);
/// Brings the post index up to date with recent changes. Call it before reading posts or totals.
[[nodiscard]] Outcome<void> catch_up(api::Context& context, sql::Database& database);
/// Writes a post as a JSON object.
void write_post(jsonrpc::Writer& out, const Post& post, const api::Context& context);
/// Returns the response to an action that has no result.
[[nodiscard]] net::HttpResponse done_response();

}  // namespace otento::social
