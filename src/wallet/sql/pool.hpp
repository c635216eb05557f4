// Connections for threads that come and go.
#pragma once

#include <common/base/inbox.hpp>
#include <wallet/sql/database.hpp>

#include <functional>

namespace otento::sql {

/// Thread-safe.
class Pool {
  public:
    /// @param place  As open_database() takes it.
    explicit Pool(std::string location) : location_(std::move(location)) {}

    /// A connection for as long as it is held.
    class Lease {
      public:
        Lease(Pool& pool, std::unique_ptr<Database> database)
            : pool_(&pool), database_(std::move(database)) {}
        Lease(Lease&&) noexcept = default;
        Lease& operator=(Lease&&) noexcept = default;
        ~Lease() {
            if (database_) {
                pool_->release(std::move(database_));
            }
        }
        Database& operator*() const { return *database_; }
        Database* operator->() const { return database_.get(); }

      private:
        Pool* pool_;
        std::unique_ptr<Database> database_;
    };
    [[nodiscard]] DbResult<Lease> acquire();

  private:
    void release(std::unique_ptr<Database> database);

    const std::string location_;
    Guarded<std::vector<std::unique_ptr<Database>>> idle_;
};

}  // namespace otento::sql
