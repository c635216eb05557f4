// Lists and searches users page by page, and maintains the search index.
#pragma once

#include <wallet/users/user_text_cache.hpp>
#include <wallet/users/users.hpp>

namespace otento::users {

/// Selects one page of users.
struct UserQuery {
    std::string text{};  ///< The text to search for. Empty text selects all users.
    /// If true, the search also covers disabled users and unverified email addresses.
    bool include_disabled = false;
    int64_t limit = 20;         ///< The maximum number of users on the page. It must be positive.
    std::string after{};        ///< The value of `next` from the previous page, or empty.
    std::string excluded_id{};  ///< The ID of a user to leave out, or empty.
    /// Speeds up searches that match no prefix. It may be null.
    UserTextCache* cache = nullptr;
};

struct UserPage {
    std::vector<User> users{};
    std::string next{};  ///< The cursor of the next page. Empty if this page is the last.
};

/// Returns users of whose name, reading or email address a word starts with the text, sorted by
/// that word. If there are none, it returns users of whom one of these contains the text, sorted by
/// reading or else by name; only this second search scans the texts of all users. Texts are
/// compared in search_form(). The treasury account and merged duplicates are never returned.
[[nodiscard]] Outcome<UserPage> list_users(sql::Database& database, const UserQuery& query);

/// Returns the value of the column `sort_key` for a user. It is never empty.
[[nodiscard]] std::string sort_key_of(const User& user);
/// Returns the value of the column `search_text` for a user.
[[nodiscard]] std::string search_text_of(const User& user);
/// Adds the names and email addresses of users to the search index.
[[nodiscard]] Outcome<void> add_search_terms(sql::Database& database, std::span<const User> users);
/// Removes a user's name and email address from the search index.
[[nodiscard]] Outcome<void> remove_search_terms(sql::Database& database, const User& user);

}  // namespace otento::users
