// Keeps the names and addresses of all users in memory, for searches that no index can answer.
#pragma once

#include <common/base/inbox.hpp>
#include <wallet/messages/error.hpp>
#include <wallet/sql/database.hpp>

#include <memory>
#include <string>
#include <vector>

namespace otento::users {

/// A user's position in the order by name.
struct UserPosition {
    std::string sort_key{};
    std::string id{};
};

/// Finds users by any part of their search text. It reads the texts again after a change to users
/// by any wallet instance. Thread-safe.
class UserTextCache {
  public:
    /// Returns up to `limit` users after `after` whose search text contains `form`, in order.
    [[nodiscard]] Outcome<std::vector<UserPosition>> find(sql::Database& database,
                                                          std::string_view form,
                                                          const UserPosition& after, size_t limit);

  private:
    struct Entry {
        UserPosition position{};
        size_t end = 0;  ///< The offset in `texts` after this user's text and its separator.
    };
    struct Snapshot {
        std::string revision{};
        std::vector<Entry> entries{};
        std::string texts{};
        /// For each hash of three consecutive bytes, the groups of entries whose texts contain
        /// such bytes, in ascending order. A group is USERS_PER_GROUP consecutive entries.
        std::vector<std::vector<uint32_t>> groups_by_trigram{};
    };
    [[nodiscard]] Outcome<std::shared_ptr<const Snapshot>> current(sql::Database& database);

    Guarded<std::shared_ptr<const Snapshot>> snapshot_;
};

}  // namespace otento::users
