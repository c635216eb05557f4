// Reads posts and feeds from the post index (post_index.hpp).
#pragma once

#include <wallet/social/types.hpp>

#include <span>

namespace otento::social {

/// The emoji with which users can react, in the order in which posts list them.
inline constexpr std::string_view EMOJI[] = {"👏", "❤️", "🎉", "🙌", "😄", "💡"};

/// The reactions to a post with one emoji.
struct Reaction {
    std::string_view emoji{};
    int64_t count = 0;
    uint256 amount{};  ///< The coins that came with them. They stay if a reaction is removed.
    bool mine = false;
    std::vector<std::string> names{};  ///< The first five users who reacted.
};

/// One of the bonuses of a post.
struct PostBonus {
    User recipient{};  ///< Its ID is empty if the address has no user.
    std::string transaction{};
    bool reversed = false;
};

/// A post as one user sees it.
struct Post {
    std::string id{};
    User author{};  ///< Its ID is empty if the address has no user.
    std::vector<PostBonus> bonuses{};
    uint256 amount{};  ///< The amount of each bonus.
    std::string value{};
    std::string message{};  ///< Empty if the wallet's database lacks the payment.
    uint64_t at_ms = 0;
    bool hidden = false;
    bool reported = false;  ///< True if the viewer has reported the post.
    std::vector<Reaction> reactions{};
};

/// Returns the posts with these IDs in the same order, and leaves out those that do not exist.
[[nodiscard]] Outcome<std::vector<Post>> read_posts(sql::Database& database, const User& viewer,
                                                    std::span<const std::string> ids);
/// Returns the post with this ID or transaction hash. Fails with POST_NOT_FOUND, also if the post
/// is hidden and the viewer is not an administrator.
[[nodiscard]] Outcome<Post> find_post(sql::Database& database, const User& viewer,
                                      const std::string& id_or_transaction);

/// Selects the posts that a user, or a member of a department, gave or received. If neither is set,
/// it selects all posts.
struct FeedFilter {
    std::optional<Address> person{};
    std::optional<std::string> department{};
};
/// Returns a page of the posts that are not hidden, newest first.
[[nodiscard]] Outcome<Page<Post>> read_post_feed(sql::Database& database, const User& viewer,
                                                 const FeedFilter& filter, const PageRequest& page);

/// Returns the number in a paging cursor, or the largest number for an empty cursor.
[[nodiscard]] Outcome<int64_t> parse_cursor(std::string_view text);

}  // namespace otento::social
