#include <wallet/users/user_text_cache.hpp>

#include <wallet/store/metadata.hpp>

#include <algorithm>
#include <cstring>
#include <tuple>

namespace otento::users {
namespace {

constexpr size_t USERS_PER_GROUP = 16;
constexpr unsigned TRIGRAM_HASH_BITS = 15;

/// Returns the hash of the three bytes of `text` that start at `at`.
size_t trigram_at(std::string_view text, size_t at) {
    uint32_t bytes = 0;
    std::memcpy(&bytes, text.data() + at, 3);
    return (bytes * 0x9e3779b1u) >> (32 - TRIGRAM_HASH_BITS);
}

/// Returns the shortest list of groups that has every match of `form`, or null if `form` is too
/// short for the index.
const std::vector<uint32_t>* candidate_groups(const std::vector<std::vector<uint32_t>>& index,
                                              std::string_view form) {
    const std::vector<uint32_t>* out = nullptr;
    for (size_t at = 0; at + 3 <= form.size(); ++at) {
        const std::vector<uint32_t>& groups = index[trigram_at(form, at)];
        out = out == nullptr || groups.size() < out->size() ? &groups : out;
    }
    return out;
}

bool is_before(const UserPosition& left, const UserPosition& right) {
    return std::tie(left.sort_key, left.id) < std::tie(right.sort_key, right.id);
}

}  // namespace

Outcome<std::shared_ptr<const UserTextCache::Snapshot>> UserTextCache::current(
    sql::Database& database) {
    // The revision is read first, so a concurrent change makes the next search read again.
    TRY(std::string revision, store::read_metadata(database, store::USERS_REVISION_KEY));
    auto known = snapshot_.with([](const auto& stored) { return stored; });
    if (known && known->revision == revision) {
        return known;
    }
    TRY(const auto rows, database.run("SELECT sort_key, id, search_text FROM people"));
    std::vector<std::pair<UserPosition, std::string>> users;
    users.reserve(rows.size());
    for (const sql::Row& row : rows) {
        users.emplace_back(UserPosition{.sort_key = row.text("sort_key"), .id = row.text("id")},
                           row.text("search_text"));
    }
    std::ranges::sort(users, is_before, &std::pair<UserPosition, std::string>::first);
    auto fresh = std::make_shared<Snapshot>(Snapshot{.revision = std::move(revision)});
    fresh->groups_by_trigram.resize(size_t{1} << TRIGRAM_HASH_BITS);
    for (auto& [position, text] : users) {
        const auto group = static_cast<uint32_t>(fresh->entries.size() / USERS_PER_GROUP);
        for (size_t at = 0; at + 3 <= text.size(); ++at) {
            std::vector<uint32_t>& groups = fresh->groups_by_trigram[trigram_at(text, at)];
            if (groups.empty() || groups.back() != group) {
                groups.push_back(group);
            }
        }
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
    const std::vector<uint32_t>* const groups = candidate_groups(snapshot->groups_by_trigram, form);
    auto next = static_cast<size_t>(
        std::ranges::upper_bound(entries, after, is_before, &Entry::position) - entries.begin());
    while (next < entries.size() && out.size() < limit) {
        size_t end = entries.size();
        if (groups != nullptr) {
            const auto group = std::ranges::lower_bound(*groups, next / USERS_PER_GROUP);
            if (group == groups->end()) {
                break;
            }
            next = std::max(next, *group * USERS_PER_GROUP);
            end = std::min(end, (*group + 1) * USERS_PER_GROUP);
        }
        const size_t start = next == 0 ? 0 : entries[next - 1].end;
        const auto* const match = static_cast<const char*>(
            memmem(texts.data() + start, entries[end - 1].end - start, form.data(), form.size()));
        if (match == nullptr) {
            next = end;
            continue;
        }
        const auto offset = static_cast<size_t>(match - texts.data());
        const auto found = std::ranges::upper_bound(entries, offset, {}, &Entry::end);
        out.push_back(found->position);
        next = static_cast<size_t>(found - entries.begin()) + 1;
    }
    return out;
}

}  // namespace otento::users
