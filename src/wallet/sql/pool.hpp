// A pool of database connections that request threads share.
#pragma once

#include <common/base/inbox.hpp>
#include <wallet/sql/database.hpp>
#include <wallet/sql/sqlite.hpp>

#include <functional>

namespace otento::sql {

/// Reuses idle database connections and opens new ones on demand. Thread-safe.
class Pool {
  public:
    /// Creates a connection pool for the database at `location`, which is a PostgreSQL URL or the
    /// path of a SQLite file.
    explicit Pool(std::string location) : location_(std::move(location)) {}

    /// Gives exclusive use of one connection, and returns it to the pool on destruction.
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
    /// Returns an idle connection, or opens a new one if none is idle.
    [[nodiscard]] DbResult<Lease> acquire();

  private:
    void release(std::unique_ptr<Database> database);

    const std::string location_;
    const std::shared_ptr<SqliteWriter> writer_ = make_sqlite_writer(location_);
    Guarded<std::vector<std::unique_ptr<Database>>> idle_;
};

}  // namespace otento::sql
