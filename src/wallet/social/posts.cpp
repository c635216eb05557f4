#include <wallet/social/posts.hpp>

#include <common/base/hex.hpp>
#include <wallet/social/error_codes.hpp>
#include <wallet/social/totals.hpp>

#include <fmt/format.h>

#include <algorithm>
#include <charconv>
#include <functional>
#include <map>
#include <utility>

namespace otento::social {
namespace {

constexpr std::string_view SELECT_POST_BONUSES = R"(
    SELECT b.giver, b.receiver, b.tx, b.reversed, b.amount, b.category, b.at_ms, p.note,
           (SELECT outcome FROM post_moderation WHERE post = $1) AS outcome,
           (SELECT count(*) FROM post_reports WHERE post = $1 AND person = $2) AS reported
    FROM post_bonuses b LEFT JOIN payments p ON p.tx = b.tx
    WHERE b.post = $1 AND b.emoji = '' ORDER BY b.entry + 0)";

constexpr std::string_view SELECT_FEED = R"(
    SELECT post_entry, post FROM post_bonuses b
    WHERE {} post_entry >= 0 AND post_entry < $1 AND NOT EXISTS (
        SELECT 1 FROM post_moderation m WHERE m.post = b.post AND m.outcome = 'hidden')
    ORDER BY post_entry DESC LIMIT $2)";

/// The IDs of posts by their position in the feed, newest first.
using FeedPositions = std::map<int64_t, std::string, std::greater<>>;

/// Adds to `out` the next `wanted` posts in which the column `equal.first` has the value
/// `equal.second`. An empty column selects all posts.
Outcome<void> scan_feed(sql::Database& database, std::pair<std::string_view, std::string> equal,
                        int64_t before, size_t wanted, FeedPositions& out) {
    const std::string statement = fmt::format(
        SELECT_FEED, equal.first.empty() ? "" : fmt::format("{} = $3 AND", equal.first));
    // A post has a row for each recipient, so one query may find fewer posts than rows.
    const size_t limit = 2 * wanted;
    for (size_t found = 0; found < wanted;) {
        std::vector<sql::Value> values{before, static_cast<int64_t>(limit)};
        if (!equal.first.empty()) {
            values.emplace_back(equal.second);
        }
        TRY(const auto rows, database.run(statement, std::move(values)));
        for (const sql::Row& row : rows) {
            if (std::exchange(before, row.number("post_entry")) != row.number("post_entry")) {
                out.emplace(before, row.text("post"));
                ++found;
            }
        }
        if (rows.size() < limit) {
            break;
        }
    }
    return {};
}

/// Returns the users with these addresses. An address without a user gets its start as a name.
Outcome<std::map<std::string, User>> read_parties(sql::Database& database,
                                                  const std::vector<std::vector<sql::Row>>& posts) {
    std::map<std::string, User> out;
    sql::Executions addresses;
    for (const std::vector<sql::Row>& rows : posts) {
        for (const sql::Row& row : rows) {
            for (const std::string& address : {row.text("giver"), row.text("receiver")}) {
                const User unknown{.name = address.substr(0, 10) + "…",
                                   .active = false,
                                   .address = fixed_from_hex<20>(address).value_or(Address{})};
                if (out.emplace(address, unknown).second) {
                    addresses.push_back({address});
                }
            }
        }
    }
    TRY(const auto found,
        database.run_each(users::select_users(" FROM people p WHERE p.address = $1"),
                          std::move(addresses)));
    for (const std::vector<sql::Row>& rows : found) {
        for (const sql::Row& row : rows) {
            User user = users::user_from_row(row);
            const std::string address = to_hex0x(user.address);
            out[address] = std::move(user);
        }
    }
    return out;
}

/// Sets the names of each reaction of `posts`, and whether the viewer is among its users.
Outcome<void> add_reaction_users(sql::Database& database, const User& viewer,
                                 std::vector<Post>& posts) {
    constexpr std::string_view SELECT_NAMES = R"(
        SELECT p.name, p.email, p.email_trusted
        FROM (SELECT person, at_ms FROM post_reactions WHERE post = $1 AND emoji = $2
              ORDER BY at_ms, person LIMIT 5) r
        JOIN people p ON p.id = r.person ORDER BY r.at_ms, r.person)";
    constexpr std::string_view SELECT_OWN =
        "SELECT 1 FROM post_reactions WHERE post = $1 AND emoji = $2 AND person = $3";
    TRY(const auto own_ids, users::account_ids(database, viewer));
    std::vector<Reaction*> reactions;
    sql::Executions keys;
    sql::Executions own_keys;
    for (Post& post : posts) {
        for (Reaction& reaction : post.reactions) {
            reactions.push_back(&reaction);
            keys.push_back({post.id, std::string(reaction.emoji)});
            for (const std::string& id : own_ids) {
                own_keys.push_back({post.id, std::string(reaction.emoji), id});
            }
        }
    }
    TRY(const auto names, database.run_each(SELECT_NAMES, std::move(keys)));
    TRY(const auto own, database.run_each(SELECT_OWN, std::move(own_keys)));
    for (size_t i = 0; i < reactions.size(); ++i) {
        for (const sql::Row& row : names[i]) {
            reactions[i]->names.push_back(
                users::colleague_name({.name = row.text("name"),
                                       .email = row.text("email"),
                                       .email_trusted = row.flag("email_trusted")}));
        }
        reactions[i]->mine =
            !std::ranges::all_of(std::span(own).subspan(i * own_ids.size(), own_ids.size()),
                                 &std::vector<sql::Row>::empty);
    }
    return {};
}

Outcome<void> add_reactions(sql::Database& database, const User& viewer, std::vector<Post>& posts) {
    std::vector<std::string> ids;
    sql::Executions keys;
    for (const Post& post : posts) {
        ids.push_back(post.id);
        keys.push_back({post.id});
    }
    TRY(auto coins, read_totals(database, REACTION_TOTALS, ids));
    TRY(const auto counts, database.run_each("SELECT emoji, count(*) AS reactions FROM "
                                             "post_reactions WHERE post = $1 GROUP BY emoji",
                                             std::move(keys)));
    for (size_t i = 0; i < posts.size(); ++i) {
        for (const std::string_view emoji : EMOJI) {
            const auto counted = std::ranges::find_if(
                counts[i], [&](const sql::Row& row) { return row.text("emoji") == emoji; });
            Reaction reaction{
                .emoji = emoji,
                .count = counted == counts[i].end() ? 0 : counted->number("reactions"),
                .amount = coins[i][std::string(emoji)].amount};
            if (reaction.count != 0 || !reaction.amount.is_zero()) {
                posts[i].reactions.push_back(std::move(reaction));
            }
        }
    }
    return add_reaction_users(database, viewer, posts);
}

}  // namespace

Outcome<std::vector<Post>> read_posts(sql::Database& database, const User& viewer,
                                      std::span<const std::string> ids) {
    sql::Executions keys;
    for (const std::string& id : ids) {
        keys.push_back({id, viewer.id});
    }
    TRY(const auto found, database.run_each(SELECT_POST_BONUSES, std::move(keys)));
    TRY(auto parties, read_parties(database, found));
    std::vector<Post> out;
    for (size_t i = 0; i < ids.size(); ++i) {
        if (found[i].empty() || ids[i].empty()) {
            continue;
        }
        const sql::Row& first = found[i].front();
        Post post{.id = ids[i],
                  .author = parties[first.text("giver")],
                  .amount = first.amount("amount"),
                  .value = first.text("category"),
                  .message = first.text("note"),
                  .at_ms = first.natural("at_ms"),
                  .hidden = first.text("outcome") == "hidden",
                  .reported = first.flag("reported")};
        for (const sql::Row& row : found[i]) {
            post.bonuses.push_back({.recipient = parties[row.text("receiver")],
                                    .transaction = row.text("tx"),
                                    .reversed = row.flag("reversed")});
        }
        out.push_back(std::move(post));
    }
    TRY_VOID(add_reactions(database, viewer, out));
    return out;
}

Outcome<Post> find_post(sql::Database& database, const User& viewer,
                        const std::string& id_or_transaction) {
    std::string id = id_or_transaction;
    if (const auto hash = fixed_from_hex<32>(id)) {
        TRY(const auto rows,
            database.run("SELECT post FROM post_bonuses WHERE tx = $1", {to_hex0x(*hash)}));
        id = rows.empty() ? "" : rows[0].text();
    }
    std::vector<Post> posts;
    if (!id.empty()) {
        TRY(posts, read_posts(database, viewer, {&id, 1}));
    }
    if (posts.empty() || (posts[0].hidden && viewer.role != users::Role::admin)) {
        return fail(POST_NOT_FOUND, msg::post_not_found());
    }
    return std::move(posts[0]);
}

Outcome<Page<Post>> read_post_feed(sql::Database& database, const User& viewer,
                                   const FeedFilter& filter, const PageRequest& page) {
    TRY(const int64_t before, parse_cursor(page.after));
    std::vector<std::pair<std::string_view, std::string>> conditions;
    if (filter.person) {
        conditions = {{"giver", to_hex0x(*filter.person)}, {"receiver", to_hex0x(*filter.person)}};
    } else if (!filter.department) {
        conditions.emplace_back();
    } else if (!filter.department->empty()) {
        conditions = {{"giver_department", *filter.department},
                      {"receiver_department", *filter.department}};
    }
    FeedPositions positions;
    for (const auto& condition : conditions) {
        TRY_VOID(scan_feed(database, condition, before, page.limit + 1, positions));
    }
    Page<Post> out;
    std::vector<std::string> ids;
    for (auto next = positions.begin(); next != positions.end() && ids.size() < page.limit;
         ++next) {
        ids.push_back(next->second);
        out.next = positions.size() > page.limit ? std::to_string(next->first) : "";
    }
    TRY(out.items, read_posts(database, viewer, ids));
    std::erase_if(out.items, [](const Post& post) { return post.hidden; });
    return out;
}

Outcome<int64_t> parse_cursor(std::string_view text) {
    int64_t out = INT64_MAX;
    const char* const end = text.data() + text.size();
    if (!text.empty() &&
        std::from_chars(text.data(), end, out) != std::from_chars_result{end, {}}) {
        return fail(INVALID_REQUEST, msg::cursor_invalid());
    }
    return out;
}

}  // namespace otento::social
