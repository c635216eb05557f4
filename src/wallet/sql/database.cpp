#include <wallet/sql/database.hpp>

namespace otento::sql {

DbResult<std::vector<ExecutionResults>> Database::run_together(std::vector<Statement> statements) {
    std::vector<ExecutionResults> out;
    for (Statement& statement : statements) {
        TRY(out.emplace_back(), run_each(statement.text, std::move(statement.executions)));
    }
    return out;
}

DbResult<void> Database::check_allowed(std::string_view statement) const {
    const size_t start = std::min(statement.find_first_not_of(" \n"), statement.size());
    if (allows_writes_ || statement.substr(start).starts_with("SELECT")) {
        return {};
    }
    return Err(Failure{msg::database_error({.cause = "a request that only reads tried to write"})});
}

DbResult<void> Database::begin() {
    // SQLite's IMMEDIATE takes the write lock at the start, so a transaction that has already read
    // cannot fail later when it first writes.
    const std::string_view outermost = dialect() == Dialect::sqlite ? "BEGIN IMMEDIATE" : "BEGIN";
    TRY_VOID(run(depth_ == 0 ? outermost : "SAVEPOINT nested"));
    ++depth_;
    return {};
}

DbResult<void> Database::commit() {
    ASSERT(depth_ > 0);
    if (depth_ == 1 && broken_) {
        return Err(Failure{.text = "database error: the transaction was aborted; retry it"});
    }
    TRY_VOID(run(depth_ == 1 ? "COMMIT" : "RELEASE SAVEPOINT nested"));
    --depth_;
    return {};
}

void Database::roll_back() {
    ASSERT(depth_ > 0);
    if (depth_ == 1) {
        // This fails only if the database has already discarded the transaction.
        static_cast<void>(run("ROLLBACK").has_value());
        broken_ = false;
    } else if (!run("ROLLBACK TO SAVEPOINT nested") || !run("RELEASE SAVEPOINT nested")) {
        broken_ = true;
    }
    --depth_;
}

}  // namespace otento::sql
