// A common interface to SQLite and PostgreSQL, for statements that both accept.
#pragma once

#include <wallet/messages/error.hpp>
#include <wallet/sql/row.hpp>

#include <cstdint>
#include <initializer_list>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

namespace otento::sql {

/// The lists of values with which Database::run_each() executes a statement.
using Executions = std::vector<std::vector<Value>>;

/// The rows of each execution of a statement.
using ExecutionResults = std::vector<std::vector<Row>>;

/// A statement and the values of each of its executions.
struct Statement {
    std::string_view text{};
    Executions executions{};
};

/// An error reported by the database.
struct Failure {
    Message text{};
    /// True if the SQL statement failed because it would duplicate a unique key or an existing
    /// table.
    bool already_exists = false;

    /// The conversion is implicit, so that TRY can propagate a failure.
    operator Error() const { return {DATABASE_ERROR, text}; }
};

template <typename T>
using DbResult = Result<T, Failure>;

/// The database system behind a connection.
enum class Dialect { sqlite, postgres };

/// One database connection. Only one thread may use it at a time.
class Database {
  public:
    Database() = default;
    Database(const Database&) = delete;
    Database& operator=(const Database&) = delete;
    virtual ~Database() = default;

    /// Executes one statement and returns its rows. `values` are bound to $1, $2 and so on.
    [[nodiscard]] virtual DbResult<std::vector<Row>> run(std::string_view statement,
                                                         std::vector<Value> values = {}) = 0;
    /// Executes one statement once for each list of values, in order, and returns the rows of each
    /// execution. It needs only one round trip to PostgreSQL. To change data, call it in a
    /// transaction.
    [[nodiscard]] virtual DbResult<std::vector<std::vector<Row>>> run_each(
        std::string_view statement, Executions executions) = 0;
    /// Calls run_each() for each statement in order, with one round trip to PostgreSQL for all.
    [[nodiscard]] virtual DbResult<std::vector<ExecutionResults>> run_together(
        std::vector<Statement> statements);
    /// Like run_each(), for changes inside a transaction whose rows are not needed. PostgreSQL
    /// receives them with the next statement or the commit, which then reports their errors.
    [[nodiscard]] virtual DbResult<void> write_each(std::string_view statement,
                                                    Executions executions) = 0;
    /// Like write_each(), for an INSERT or UPDATE in which no execution reads or writes a row that
    /// another one writes. PostgreSQL can then run them as one statement (see set_statement.hpp).
    [[nodiscard]] virtual DbResult<void> write_distinct(std::string_view statement,
                                                        Executions executions) {
        return write_each(statement, std::move(executions));
    }
    /// Chooses whether commits wait for the disk, which is the default. If they do not, a power
    /// failure can undo the latest transactions, but never a part of one.
    [[nodiscard]] virtual DbResult<void> set_durable(bool durable) = 0;
    [[nodiscard]] virtual Dialect dialect() const noexcept = 0;

    /// Starts a transaction. Inside another transaction, it starts a savepoint.
    [[nodiscard]] DbResult<void> begin();
    /// Commits the current transaction. The changes of the outermost transaction are on disk when
    /// the call returns. After a failure, the caller must call roll_back().
    [[nodiscard]] DbResult<void> commit();
    /// Discards the changes of the current transaction.
    void roll_back();
    /// Returns true between begin() and the matching commit() or roll_back().
    [[nodiscard]] bool in_transaction() const noexcept { return depth_ != 0; }

    /// Makes every transaction and every statement that writes fail, or allows them again.
    void allow_writes(bool allowed) noexcept { allows_writes_ = allowed; }
    [[nodiscard]] bool allows_writes() const noexcept { return allows_writes_; }

    /// Returns the SELECT statement `query`, changed so that it locks the rows that it returns
    /// until the transaction ends. A SQLite transaction has already locked the whole database.
    [[nodiscard]] std::string locking(std::string_view query) const {
        return std::string(query) + (dialect() == Dialect::postgres ? " FOR NO KEY UPDATE" : "");
    }

  protected:
    /// Fails if `statement` writes, and allow_writes() forbids that.
    [[nodiscard]] DbResult<void> check_allowed(std::string_view statement) const;

  private:
    bool allows_writes_ = true;
    size_t depth_ = 0;
    /// True if a nested transaction could not be rolled back, so the outermost must not commit.
    bool broken_ = false;
};

/// Runs `work` in a transaction and returns its result. Commits if `work` succeeds, and rolls back
/// if it returns an error. Calls may be nested; an inner error discards only the inner changes.
template <typename Work>
auto transact(Database& database, const Work& work) -> decltype(work()) {
    if (auto begun = database.begin(); !begun) {
        return Err(std::move(begun.error()));
    }
    auto out = work();
    if (!out) {
        database.roll_back();
        return out;
    }
    if (auto committed = database.commit(); !committed) {
        database.roll_back();
        return Err(std::move(committed.error()));
    }
    return out;
}

/// Opens a database connection. `location` is a PostgreSQL URL or the path of a SQLite file, which
/// is created if it does not exist.
[[nodiscard]] Result<std::unique_ptr<Database>, std::string> open_database(
    const std::string& location);

}  // namespace otento::sql
