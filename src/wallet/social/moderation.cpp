#include <wallet/social/moderation.hpp>

#include <wallet/approvals/approval_limit.hpp>
#include <wallet/approvals/audit_log.hpp>
#include <wallet/social/error_codes.hpp>
#include <wallet/store/events.hpp>
#include <wallet/users/user_text.hpp>

#include <fmt/format.h>

#include <algorithm>

namespace otento::social {
namespace {

constexpr size_t REASON_CHARACTERS_MAX = 280;

/// A ledger restore can remove a post, for good or until its payments are replayed.
constexpr std::string_view POST_EXISTS =
    "EXISTS (SELECT 1 FROM post_bonuses b WHERE b.post = m.post AND b.emoji = '')";

constexpr std::string_view OPEN_REPORTS = R"(
    INSERT INTO post_moderation(post, outcome, reason, at_ms) VALUES ($1, '', '', $2)
    ON CONFLICT (post) DO UPDATE SET outcome = '', at_ms = $2
    WHERE post_moderation.outcome = 'dismissed')";
constexpr std::string_view SET_OUTCOME = R"(
    INSERT INTO post_moderation(post, outcome, reason, at_ms) VALUES ($1, $2, $3, $4)
    ON CONFLICT (post) DO UPDATE SET outcome = $2, reason = $3, at_ms = $4)";

int64_t moderation_time_ms() {
    return static_cast<int64_t>(store::now_ms());
}

Outcome<std::string> parse_reason(std::string_view text) {
    text = users::trim_spaces(text);
    if (users::character_count(text) > REASON_CHARACTERS_MAX) {
        return fail(INVALID_REQUEST, msg::reason_too_long({.max = REASON_CHARACTERS_MAX}));
    }
    return std::string(text);
}

Outcome<std::string> author_label(sql::Database& database, const Post& post) {
    return post.author.id.empty() ? Outcome<std::string>(post.author.name)
                                  : approvals::user_label(database, post.author.id);
}

Outcome<void> hide_post(sql::Database& database, const User& admin, const Post& post,
                        const std::string& reason) {
    TRY_VOID(
        database.run(SET_OUTCOME, {post.id, std::string("hidden"), reason, moderation_time_ms()}));
    TRY(const std::string author, author_label(database, post));
    // Auditors read the log, so it must not contain the message.
    TRY_VOID(approvals::record_audit_event(
        database, admin, msg::hid_post({.post = post.id, .reason = reason, .user = author})));
    if (post.author.id.empty()) {
        return {};
    }
    return store::record_event(database, {.id = store::new_id(),
                                          .type = std::string(store::POST_HIDDEN),
                                          .user_id = post.author.id,
                                          .actor_id = admin.id,
                                          .subject = post.id,
                                          .text = reason});
}

Outcome<void> add_reports(sql::Database& database, std::vector<ModeratedPost>& posts) {
    static const std::string SELECT = users::select_users(R"(, r.reason, r.at_ms
        FROM (SELECT * FROM post_reports WHERE post = $1 ORDER BY at_ms, person LIMIT 50) r
        JOIN people p ON p.id = r.person ORDER BY r.at_ms, r.person)");
    sql::Executions ids;
    for (const ModeratedPost& one : posts) {
        ids.push_back({one.post.id});
    }
    TRY(const auto found, database.run_each(SELECT, std::move(ids)));
    for (size_t i = 0; i < posts.size(); ++i) {
        for (const sql::Row& row : found[i]) {
            posts[i].reports.push_back({.reporter = users::user_from_row(row),
                                        .reason = row.text("reason"),
                                        .at_ms = row.natural("at_ms")});
        }
    }
    return {};
}

}  // namespace

Outcome<void> report_post(sql::Database& database, const User& reporter, const std::string& post_id,
                          std::string_view reason) {
    constexpr std::string_view INSERT = R"(
        INSERT INTO post_reports(post, person, reason, at_ms) VALUES ($1, $2, $3, $4)
        ON CONFLICT DO NOTHING RETURNING 1)";
    TRY(const std::string text, parse_reason(reason));
    TRY(const Post post, find_post(database, reporter, post_id));
    return sql::transact(database, [&]() -> Outcome<void> {
        TRY(const auto added,
            database.run(INSERT, {post.id, reporter.id, text, moderation_time_ms()}));
        if (added.empty()) {
            return {};
        }
        TRY_VOID(database.run(OPEN_REPORTS, {post.id, moderation_time_ms()}));
        return store::record_event(database,
                                   {.id = fmt::format("report {} {}", post.id, reporter.id),
                                    .type = std::string(store::POST_REPORTED),
                                    .actor_id = reporter.id,
                                    .subject = post.id,
                                    .text = text});
    });
}

Outcome<void> set_visibility(sql::Database& database, const User& admin, const Visibility& change) {
    TRY(const std::string reason, parse_reason(change.reason));
    if (change.hidden && reason.empty()) {
        return fail(INVALID_REQUEST, msg::hiding_needs_reason());
    }
    return approvals::transact_as_admin(database, [&]() -> Outcome<void> {
        TRY(const Post post, find_post(database, admin, change.post));
        if (post.hidden == change.hidden) {
            return {};
        }
        if (change.hidden) {
            return hide_post(database, admin, post, reason);
        }
        TRY_VOID(database.run(
            SET_OUTCOME, {post.id, std::string("dismissed"), std::string(), moderation_time_ms()}));
        TRY(const std::string author, author_label(database, post));
        return approvals::record_audit_event(
            database, admin,
            reason.empty()
                ? msg::showed_post({.post = post.id, .user = author})
                : msg::showed_post_because({.post = post.id, .reason = reason, .user = author}));
    });
}

Outcome<void> dismiss_reports(sql::Database& database, const User& admin,
                              const std::string& post_id) {
    return approvals::transact_as_admin(database, [&]() -> Outcome<void> {
        TRY(const Post post, find_post(database, admin, post_id));
        TRY(const auto rows,
            database.run("SELECT outcome FROM post_moderation WHERE post = $1", {post.id}));
        if (rows.empty()) {
            return fail(REPORT_NOT_FOUND, msg::post_not_reported());
        }
        if (!rows[0].text().empty()) {
            return {};
        }
        TRY_VOID(database.run(
            SET_OUTCOME, {post.id, std::string("dismissed"), std::string(), moderation_time_ms()}));
        TRY(const std::string author, author_label(database, post));
        return approvals::record_audit_event(
            database, admin, msg::dismissed_reports({.post = post.id, .user = author}));
    });
}

Outcome<Page<ModeratedPost>> list_moderated_posts(sql::Database& database, const User& admin,
                                                  bool open, const PageRequest& page) {
    constexpr std::string_view SELECT = R"(
        SELECT post, outcome, reason, at_ms, (SELECT count(*) FROM post_reports r WHERE r.post = m.post) AS reports
        FROM post_moderation m WHERE outcome {} '' AND (at_ms, post) < ($1, $2) AND {}
        ORDER BY at_ms DESC, post DESC LIMIT $3)";
    // A cursor is a time, a point and the ID of a post.
    const size_t point = std::min(page.after.find('.'), page.after.size());
    TRY(const int64_t before_ms, parse_cursor(std::string_view(page.after).substr(0, point)));
    TRY(auto rows,
        database.run(fmt::format(SELECT, open ? "=" : "<>", POST_EXISTS),
                     {before_ms, page.after.substr(std::min(point + 1, page.after.size())),
                      static_cast<int64_t>(page.limit + 1)}));
    Page<ModeratedPost> out;
    if (rows.size() > page.limit) {
        rows.pop_back();
        out.next = fmt::format("{}.{}", rows.back().number("at_ms"), rows.back().text("post"));
    }
    std::vector<std::string> ids;
    for (const sql::Row& row : rows) {
        ids.push_back(row.text("post"));
    }
    TRY(auto posts, read_posts(database, admin, ids));
    for (Post& post : posts) {
        const sql::Row& row = *(rows.begin() + (std::ranges::find(ids, post.id) - ids.begin()));
        out.items.push_back({.post = std::move(post),
                             .report_count = row.number("reports"),
                             .outcome = row.text("outcome"),
                             .reason = row.text("reason")});
    }
    TRY_VOID(add_reports(database, out.items));
    return out;
}

Outcome<int64_t> count_open_reports(sql::Database& database) {
    TRY(const auto rows,
        database.run(fmt::format("SELECT count(*) FROM post_moderation m WHERE outcome = '' AND {}",
                                 POST_EXISTS)));
    return rows[0].number();
}

}  // namespace otento::social
