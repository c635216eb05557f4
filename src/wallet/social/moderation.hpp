// Users' reports of posts, and the administrators' decisions about them.
#pragma once

#include <wallet/social/posts.hpp>

namespace otento::social {

/// Reports a post. A user's later reports of the same post change nothing. Another user's report
/// reopens a post whose reports were dismissed.
[[nodiscard]] Outcome<void> report_post(sql::Database& database, const User& reporter,
                                        const std::string& post_id, std::string_view reason);

struct Visibility {
    std::string post{};  ///< The post's ID or one of its transaction hashes.
    bool hidden = true;
    std::string reason{};  ///< Required for hiding.
};
/// Hides a post or shows it again, which closes its reports. Does nothing if nothing would change.
[[nodiscard]] Outcome<void> set_visibility(sql::Database& database, const User& admin,
                                           const Visibility& change);
/// Closes the open reports of a post. Fails with REPORT_NOT_FOUND if it never had any.
[[nodiscard]] Outcome<void> dismiss_reports(sql::Database& database, const User& admin,
                                            const std::string& post_id);

struct Report {
    User reporter{};
    std::string reason{};
    uint64_t at_ms = 0;
};

/// A post that was reported or hidden.
struct ModeratedPost {
    Post post{};
    std::vector<Report> reports{};  ///< The first 50 reports.
    int64_t report_count = 0;
    std::string outcome{};  ///< Empty while the reports are open, or else "hidden" or "dismissed".
    std::string reason{};   ///< Why the post is hidden.
};
/// Returns a page of the posts with open reports, or of the other moderated posts. The post whose
/// outcome changed last comes first.
[[nodiscard]] Outcome<Page<ModeratedPost>> list_moderated_posts(sql::Database& database,
                                                                const User& admin, bool open,
                                                                const PageRequest& page);
/// Returns the number of posts with open reports.
[[nodiscard]] Outcome<int64_t> count_open_reports(sql::Database& database);

}  // namespace otento::social
