#include <wallet/users/user_search.hpp>

#include <common/base/hex.hpp>
#include <wallet/users/user_text.hpp>

#include <fmt/format.h>

#include <algorithm>

namespace otento::users {
namespace {

constexpr size_t TERM_BYTES_MAX = 32;
/// The number of words of a name, and of an address, at which an indexed search can start.
constexpr size_t INDEXED_WORDS_MAX = 12;
constexpr size_t SEARCH_TEXT_BYTES_MAX = 600;

constexpr std::string_view USERS_BY_TERM = R"(, t.term AS page_key
    FROM (SELECT term, person FROM user_terms WHERE (term, person) > ($1, $2) AND term < $3
          ORDER BY term, person LIMIT $4) t
    JOIN people p ON p.id = t.person
    ORDER BY t.term, t.person)";

constexpr std::string_view USERS_BY_NAME = R"(, p.sort_key AS page_key
    FROM people p WHERE (p.sort_key, p.id) > ($1, $2) ORDER BY p.sort_key, p.id LIMIT $3)";

/// A position in one of the two orders in which users are listed.
struct UserCursor {
    bool by_term = false;
    std::string key{};  ///< The term or the sort key.
    std::string id{};
};

std::string term_key(std::string_view term) {
    return to_hex(bytes_of(term.substr(0, TERM_BYTES_MAX)));
}

/// Returns the parts of a reading in search form. Unlike a kanji, a single kana is not a word.
std::vector<std::string> reading_words(std::string_view reading) {
    std::vector<std::string> out;
    while (!reading.empty()) {
        size_t end = 0;
        while (end < reading.size() && leading_space_size(reading.substr(end)) == 0) {
            ++end;
        }
        out.push_back(search_form(reading.substr(0, end)));
        reading = trim_spaces(reading.substr(end));
    }
    return out;
}

/// Returns the texts whose start an indexed search matches, in sorted order. The name is rotated,
/// so that a search finds it with the family name first or last.
std::vector<std::string> terms_of(const User& user, bool with_email) {
    std::vector<std::string> out;
    const auto add = [&](const std::vector<std::string>& words, bool is_name) {
        std::string whole;
        for (const std::string& word : words) {
            whole += word;
        }
        const size_t end = is_name ? whole.size() : whole.find('@');
        for (size_t i = 0, at = 0; i < std::min(words.size(), INDEXED_WORDS_MAX) && at < end; ++i) {
            out.push_back(whole.substr(at) + (is_name ? whole.substr(0, at) : ""));
            at += words[i].size();
        }
    };
    // A user without a name is shown by their address, which must not be found if it is unverified.
    if (with_email || user.name != user.email) {
        add(search_words(user.name), true);
    }
    if (with_email) {
        add(search_words(user.email), false);
    }
    add(reading_words(user.reading), true);
    add(search_words(user.login_name), true);
    std::ranges::sort(out);
    return out;
}

/// Returns the term and the user ID of each row that the users have in the search index.
sql::Executions term_rows(std::span<const User> users) {
    sql::Executions out;
    for (const User& user : users) {
        for (const std::string& term : terms_of(user, true)) {
            out.push_back({term_key(term), user.id});
        }
    }
    return out;
}

/// Returns true if the row at `cursor` belongs to the result. A user with several matching terms
/// belongs to it only at the first.
bool is_listed(const User& user, const UserQuery& query, const std::string& form,
               const UserCursor& cursor) {
    if (custody::is_company_key(user.id) || user.id == query.excluded_id ||
        !user.merged_into.empty() || (!user.active && !query.include_disabled)) {
        return false;
    }
    const bool with_email = user.email_trusted || query.include_disabled;
    if (!cursor.by_term) {
        return with_email || form.empty() || search_form(user.reading).contains(form) ||
               (user.name != user.email && search_form(user.name).contains(form));
    }
    const std::vector<std::string> terms = terms_of(user, with_email);
    const auto first = std::ranges::lower_bound(terms, form);
    return first != terms.end() && first->starts_with(form) && term_key(*first) == cursor.key;
}

std::string format_user_cursor(const UserCursor& cursor) {
    return fmt::format("{}.{}.{}", cursor.by_term ? 't' : 'n', cursor.key, cursor.id);
}

Outcome<UserCursor> parse_user_cursor(const std::string& text) {
    const size_t dot = text.find('.', 2);
    if ((!text.starts_with("t.") && !text.starts_with("n.")) || dot == std::string::npos) {
        return fail(INVALID_REQUEST, msg::cursor_invalid());
    }
    return UserCursor{
        .by_term = text[0] == 't', .key = text.substr(2, dot - 2), .id = text.substr(dot + 1)};
}

/// Returns up to `limit` rows after `cursor`. Each has USER_COLUMNS and the key of its position.
Outcome<std::vector<sql::Row>> read_user_rows(sql::Database& database, UserTextCache& cache,
                                              const std::string& form, const UserCursor& cursor,
                                              int64_t limit) {
    if (cursor.by_term) {
        // The letter g sorts after every hexadecimal digit.
        TRY(auto rows, database.run(select_users(USERS_BY_TERM),
                                    {cursor.key, cursor.id, term_key(form) + "g", limit}));
        return rows;
    }
    if (form.empty()) {
        TRY(auto rows, database.run(select_users(USERS_BY_NAME), {cursor.key, cursor.id, limit}));
        return rows;
    }
    TRY(const auto matches, cache.find(database, form, {.sort_key = cursor.key, .id = cursor.id},
                                       static_cast<size_t>(limit)));
    sql::Executions keys;
    for (const UserPosition& match : matches) {
        keys.push_back({match.sort_key, match.id});
    }
    TRY(auto found,
        database.run_each(select_users(", $1 AS page_key FROM people p WHERE p.id = $2"),
                          std::move(keys)));
    std::vector<sql::Row> out;
    for (std::vector<sql::Row>& rows : found) {
        std::ranges::move(rows, std::back_inserter(out));
    }
    return out;
}

Outcome<UserPage> read_user_page(sql::Database& database, const UserQuery& query,
                                 const std::string& form, UserCursor cursor) {
    UserTextCache own_cache;
    UserTextCache& cache = query.cache == nullptr ? own_cache : *query.cache;
    const int64_t batch = std::max<int64_t>(query.limit + 2, 32);
    UserPage out;
    std::string last_listed;
    while (true) {
        TRY(const auto rows, read_user_rows(database, cache, form, cursor, batch));
        for (const sql::Row& row : rows) {
            User user = user_from_row(row);
            cursor.key = row.text("page_key");
            cursor.id = user.id;
            if (!is_listed(user, query, form, cursor)) {
                continue;
            }
            if (std::ssize(out.users) == query.limit) {
                out.next = std::move(last_listed);
                return out;
            }
            last_listed = format_user_cursor(cursor);
            out.users.push_back(std::move(user));
        }
        if (std::ssize(rows) < batch) {
            return out;
        }
    }
}

}  // namespace

Outcome<UserPage> list_users(sql::Database& database, const UserQuery& query) {
    ASSERT(query.limit > 0);
    const std::string form = search_form(valid_prefix(query.text, USER_NAME_BYTES_MAX));
    if (!query.after.empty()) {
        TRY(UserCursor cursor, parse_user_cursor(query.after));
        return read_user_page(database, query, form, std::move(cursor));
    }
    if (!form.empty()) {
        TRY(UserPage page,
            read_user_page(database, query, form, {.by_term = true, .key = term_key(form)}));
        if (!page.users.empty()) {
            return page;
        }
    }
    return read_user_page(database, query, form, {});
}

std::string sort_key_of(const User& user) {
    return term_key(search_form(user.reading.empty() ? user.name : user.reading)) + "0";
}

std::string search_text_of(const User& user) {
    return fmt::format(
        "{} {} {}", valid_prefix(search_form(user.name), SEARCH_TEXT_BYTES_MAX),
        valid_prefix(search_form(user.email), SEARCH_TEXT_BYTES_MAX),
        valid_prefix(search_form(user.reading + user.login_name), SEARCH_TEXT_BYTES_MAX));
}

Outcome<void> add_search_terms(sql::Database& database, std::span<const User> users) {
    TRY_VOID(database.run_each(
        "INSERT INTO user_terms(term, person) VALUES ($1, $2) ON CONFLICT DO NOTHING",
        term_rows(users)));
    return {};
}

Outcome<void> remove_search_terms(sql::Database& database, const User& user) {
    TRY_VOID(database.run_each("DELETE FROM user_terms WHERE term = $1 AND person = $2",
                               term_rows({&user, 1})));
    return {};
}

}  // namespace otento::users
