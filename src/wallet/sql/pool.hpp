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
    explicit Pool(std::string place) : place_(std::move(place)) {}

    /// A connection for as long as it is held.
    class Lease {
      public:
        Lease(Pool& pool, std::unique_ptr<Database> database)
            : pool_(&pool), database_(std::move(database)) {}
        Lease(Lease&&) noexcept = default;
        Lease& operator=(Lease&&) noexcept = default;
        ~Lease() {
            if (database_) {
                pool_->give_back(std::move(database_));
            }
        }
        Database& operator*() const { return *database_; }
        Database* operator->() const { return database_.get(); }

      private:
        Pool* pool_;
        std::unique_ptr<Database> database_;
    };
    [[nodiscard]] Answer<Lease> take();

  private:
    void give_back(std::unique_ptr<Database> database);

    const std::string place_;
    Guarded<std::vector<std::unique_ptr<Database>>> free_;
};

}  // namespace otento::sql
