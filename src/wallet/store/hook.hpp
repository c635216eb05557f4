// Lets a module react to a change in a module below it, which must not name the other's tables.
#pragma once

#include <wallet/sql/database.hpp>

#include <algorithm>
#include <vector>

namespace otento::store {

/// Listeners run in the caller's transaction, and the first error ends it.
template <typename... Arguments>
class Hook {
  public:
    using Listener = Outcome<void> (*)(sql::Database& database, Arguments... arguments);

    /// Adds a listener once. Call it before other threads start.
    void add(Listener listener) {
        if (std::ranges::count(listeners_, listener) == 0) {
            listeners_.push_back(listener);
        }
    }
    [[nodiscard]] Outcome<void> run(sql::Database& database, Arguments... arguments) const {
        for (const Listener listener : listeners_) {
            TRY_VOID(listener(database, arguments...));
        }
        return {};
    }

  private:
    std::vector<Listener> listeners_;
};

}  // namespace otento::store
