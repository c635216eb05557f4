#include <wallet/payments/user_text_cache.hpp>

#include <wallet/payments/metadata.hpp>

#include <algorithm>
#include <cstring>
#include <tuple>

namespace otento::payments {
namespace {

bool is_before(const UserPosition& left, const UserPosition& right) {
    return std::tie(left.sort_key, left.id) < std::tie(right.sort_key, right.id);
}

}  // namespace

Outcome<std::shared_ptr<const UserTextCache::Snapshot>> UserTextCache::current(
    sql::Database& database) {
    // The revision is read first, so a concurrent change makes the next search read again.
    TRY(std::string revision, read_metadata(database, USERS_REVISION_KEY));
    auto known = snapshot_.with([](const auto& stored) { return stored; });
    if (known && known->revision == revision) {
        return known;
    }
    TRY(const auto rows, database.run("SELECT sort_key, id, search_text FROM people"));
    std::vector<std::pair<UserPosition, std::string>> users;
    users.reserve(rows.size());
    for (const sql::Row& row : rows) {
        users.emplace_back(UserPosition{.sort_key = row.text(0), .id = row.text(1)}, row.text(2));
    }
    std::ranges::sort(users, is_before, &std::pair<UserPosition, std::string>::first);
    auto fresh = std::make_shared<Snapshot>(Snapshot{.revision = std::move(revision)});
    for (auto& [position, text] : users) {
        // No search text contains a NUL byte, so a match cannot span two users.
        fresh->texts.append(text).push_back('\0');
        fresh->entries.push_back({.position = std::move(position), .end = fresh->texts.size()});
    }
    snapshot_.with([&](auto& stored) { stored = fresh; });
    return std::shared_ptr<const Snapshot>(std::move(fresh));
}

Outcome<std::vector<UserPosition>> UserTextCache::find(sql::Database& database,
                                                       std::string_view form,
                                                       const UserPosition& after, size_t limit) {
    TRY(const auto snapshot, current(database));
    const std::vector<Entry>& entries = snapshot->entries;
    const std::string& texts = snapshot->texts;
    std::vector<UserPosition> out;
    auto next = std::ranges::upper_bound(entries, after, is_before, &Entry::position);
    while (next != entries.end() && out.size() < limit) {
        const size_t start = next == entries.begin() ? 0 : std::prev(next)->end;
        const auto* const match = static_cast<const char*>(
            memmem(texts.data() + start, texts.size() - start, form.data(), form.size()));
        if (match == nullptr) {
            break;
        }
        const auto offset = static_cast<size_t>(match - texts.data());
        next = std::ranges::upper_bound(next, entries.end(), offset, {}, &Entry::end);
        out.push_back((next++)->position);
    }
    return out;
}

}  // namespace otento::payments
